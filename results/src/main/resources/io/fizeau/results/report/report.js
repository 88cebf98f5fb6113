'use strict';
// Renders each chart of the JSON in #data into the figure whose data-chart attribute has its index. uPlot sees only
// linear scales: this script transforms the values of logarithmic axes, and inverts the transform for labels.
(() => {
  const DASHES = [[], [7, 4], [2, 3], [10, 3, 2, 3], [14, 5], [4, 2]];
  const LIGHT = {'--background': '#fff', '--panel': '#fff', '--text': '#000', '--muted': '#444', '--border': '#ccc'};
  const [INVALID, VALID, UNCERTAIN, UNSUSTAINED] = [0, 1, 2, 3]; // PointKind
  const charts = JSON.parse(document.getElementById('data').textContent);
  // [x, y] abbreviates a single valid value.
  charts.forEach(chart => chart.lines.forEach(line => line.marks.forEach(mark => mark.length === 2 && mark.push(mark[1], mark[1], VALID))));
  const dashOf = line => ({measured: DASHES[line.style % DASHES.length], model: [3, 4]})[line.kind] || [];
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const plots = [];
  let printing = false;

  // Formats numbers as the tables do: three significant digits and a scaled unit.
  const formatNumber = v => {
    const text = v.toPrecision(3);
    return text.includes('e') ? String(Number(text)) : text;
  };
  const formatScaled = (v, units) => {
    const rounded = Math.abs(Number(v.toPrecision(3)));
    const [, name, size] = units.find(([threshold]) => rounded >= threshold) || units[units.length - 1];
    return formatNumber(v / size) + name;
  };
  const FORMAT = {
    time: v => v === 0 ? '0 ns' : formatScaled(v, [[1e9, ' s', 1e9], [1e6, ' ms', 1e6], [1e3, ' us', 1e3], [1, ' ns', 1]]),
    count: v => v === 0 ? '0' : formatScaled(v, [[1e9, 'G', 1e9], [1e6, 'M', 1e6], [1e4, 'k', 1e3], [1, '', 1]]),
    percent: v => String(Number(v.toPrecision(9))) + ' %',
    mbit: formatNumber,
    // A size of 1024 B is not 1020. The inverse of a log scale has rounding errors.
    number: v => Math.abs(v - Math.round(v)) < 1e-6 ? String(Math.round(v)) : formatNumber(v),
  };
  const formatTick = (unit, v) => FORMAT[unit](v).replace(/(\.\d*?)0+(?=\D|$)/, '$1').replace(/\.(?=\D|$)/, '');
  // Axis label suffixes. Times and percentages have their unit on each tick instead.
  const UNITS = {time: '', count: '1/s', mbit: 'Mbit/s', percent: '', number: ''};

  const SCALES = {
    linear: {to: v => v, from: v => v},
    names: {to: v => v, from: v => v},
    log: {to: Math.log10, from: v => 10 ** v},
    percentile: {to: q => -Math.log10(1 - q / 100), from: v => 100 * (1 - 10 ** -v)},
  };

  // Returns the tick positions in transformed coordinates.
  const splits = (scale, positions, names) => (u, axis, min, max) => {
    const maxTicks = (axis === 0 ? u.bbox.width / 70 : u.bbox.height / 34) / devicePixelRatio;
    if (scale === 'percentile') {
      const ticks = [0, Math.log10(2)];
      for (let decade = 1; decade <= max; decade++) ticks.push(decade);
      // On a narrow chart, omit the 0 % label, which would overlap 50 %.
      return ticks.filter(v => v <= max && (v > 0 || u.bbox.width / devicePixelRatio * Math.log10(2) / max > 40));
    }
    if (scale === 'names') {
      const step = Math.max(1, Math.ceil(names.length / Math.max(1, maxTicks)));
      return names.map((_, i) => i).filter(i => i % step === 0);
    }
    if (axis === 0 && (scale === 'log' || positions.length <= 12)) {
      // One tick per measured value, except where labels would overlap.
      const minDistance = (max - min) * 58 * devicePixelRatio / u.bbox.width;
      return positions.reduce((kept, v) => kept.length && v - kept[kept.length - 1] < minDistance ? kept : [...kept, v], []);
    }
    if (scale === 'log') {
      if (max - min < 0.5) return linearTicks(10 ** min, 10 ** max, maxTicks).map(Math.log10);
      const mantissas = max - min < 1 ? [1, 1.5, 2, 3, 4, 5, 7] : max - min < 3 ? [1, 2, 5] : [1];
      const step = mantissas.length > 1 ? 1 : Math.max(1, Math.ceil((max - min) / maxTicks));
      const ticks = [];
      for (let decade = Math.floor(min); decade <= max; decade += step) {
        mantissas.forEach(mantissa => ticks.push(decade + Math.log10(mantissa)));
      }
      return ticks.filter(v => v >= min && v <= max);
    }
    return linearTicks(min, max, maxTicks);
  };
  const linearTicks = (min, max, maxTicks) => {
    const rawStep = (max - min) / Math.max(2, maxTicks);
    const power = 10 ** Math.floor(Math.log10(rawStep));
    const step = power * [1, 2, 5, 10].find(factor => power * factor >= rawStep);
    const ticks = [];
    for (let i = Math.ceil(min / step); i * step <= max; i++) ticks.push(i * step);
    return ticks;
  };

  // Each row has a fixed colour, which is lightened or darkened if its contrast with the background is too low.
  const cssVariable = name =>
    printing ? LIGHT[name] : getComputedStyle(document.documentElement).getPropertyValue(name).trim();
  const rgb = hex => [1, 3, 5].map(i => parseInt(hex.slice(i, i + 2), 16));
  const luminance = colour => {
    const [r, g, b] = colour.map(c => (c /= 255) <= 0.03928 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4);
    return 0.2126 * r + 0.7152 * g + 0.0722 * b;
  };
  const contrastColour = (hex, alpha = 1) => {
    const isDark = dark.matches && !printing;
    const background = isDark ? 0.016 : 0.91;
    let colour = rgb(hex);
    const contrast = () => {
      const l = luminance(colour);
      return (Math.max(l, background) + 0.05) / (Math.min(l, background) + 0.05);
    };
    for (let i = 0; i < 20 && contrast() < (isDark ? 3.5 : 1.8); i++) {
      colour = colour.map(c => isDark ? c + (255 - c) * 0.12 : c * 0.94);
    }
    return `rgba(${colour.map(Math.round)},${alpha})`;
  };

  const appendTable = (parent, rows) => {
    const container = document.createElement('div');
    container.className = 'wide';
    container.tabIndex = 0;
    const table = document.createElement('table');
    rows.forEach((row, i) => {
      const tr = table.insertRow();
      row.forEach(text => {
        const cell = document.createElement(i === 0 ? 'th' : 'td');
        cell.className = 'l';
        cell.textContent = text;
        tr.append(cell);
      });
    });
    container.append(table);
    parent.append(container);
  };

  // Returns a path builder for uPlot that draws a cross at each of the given points.
  const crosses = indices => (u, series) => {
    const r = 4 * devicePixelRatio;
    const centres = indices.map(i => `${u.valToPos(u.data[0][i], 'x', true)} ${u.valToPos(u.data[series][i], 'y', true)}`);
    return {stroke: new Path2D(centres.map(at => `M${at}m${-r} ${-r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`).join(''))};
  };

  const draw = (figure, chart) => {
    const x = SCALES[chart.x.scale];
    const y = SCALES[chart.y.scale];
    const isPlottable = v => chart.y.scale !== 'log' || v > 0;
    const xValues = [...new Set(chart.lines.flatMap(line => line.marks.map(mark => mark[0])))]
      .filter(v => chart.x.scale !== 'log' || v > 0).sort((a, b) => a - b);
    const positions = xValues.map(x.to);
    const index = new Map(xValues.map((v, i) => [v, i]));
    // null is a missing value and breaks the line. undefined is an x value of other lines only, which uPlot spans.
    const marksByLine = chart.lines.map(line => {
      const marks = new Array(xValues.length).fill(undefined);
      line.marks.forEach(mark => {
        if (index.has(mark[0])) marks[index.get(mark[0])] = mark.length > 1 && isPlottable(mark[1]) ? mark : null;
      });
      return marks;
    });
    const column = (marks, i) => marks.map(mark => mark ? (isPlottable(mark[i]) ? y.to(mark[i]) : null) : mark);

    const formatX = i => chart.names ? chart.names[xValues[i]] : FORMAT[chart.x.unit](xValues[i]);
    const formatMark = mark => {
      if (!mark) return '';
      const text = FORMAT[chart.y.unit];
      return (mark[4] === UNCERTAIN ? '~' : '') + text(mark[1]) + (mark[2] < mark[3] ? ` (${text(mark[2])} - ${text(mark[3])})` : '')
        + (mark[5] ? ', ' + mark[5] : '') + (mark[4] === INVALID ? ', INVALID' : '');
    };
    figure.querySelector('details').addEventListener('toggle', event => {
      const rows = [[chart.x.label, ...chart.lines.map(line => line.name)],
        ...xValues.map((_, i) => [formatX(i), ...marksByLine.map(marks => formatMark(marks[i]))])];
      appendTable(event.target, rows);
    }, {once: true});

    const data = [positions];
    const series = [{}];
    const bands = [];
    const seriesRanges = [];
    chart.lines.forEach((line, n) => {
      const first = series.length;
      const dash = dashOf(line);
      const indices = kind => marksByLine[n].map((mark, i) => mark && mark[4] === kind ? i : -1).filter(i => i >= 0);
      const stroke = () => contrastColour(line.colour);
      const isMeasured = line.kind === 'measured';
      const isDense = line.marks.length > 30;
      const hasPoints = chart.x.scale !== 'percentile' && isMeasured;
      data.push(column(marksByLine[n], 1), column(marksByLine[n], 3), column(marksByLine[n], 2));
      series.push(line.kind === 'events' ? {
        stroke, paths: () => null, points: {show: true, size: 9, width: 1.5, fill: 'transparent'},
      } : line.kind === 'points' ? {
        stroke, paths: () => null, points: {show: true, size: 5, fill: stroke},
      } : {
        stroke, dash, width: isMeasured && !isDense ? 2 : 1.5,
        points: {show: hasPoints, size: isDense ? 3 : 6, fill: stroke, filter: () => hasPoints ? indices(VALID) : null},
      });
      for (let i = 0; i < 2; i++) series.push({stroke: 'transparent', width: 0, points: {show: false}});
      if (isMeasured) bands.push({series: [first + 1, first + 2], fill: () => contrastColour(line.colour, 0.16)});
      if (indices(UNCERTAIN).length > 0) {
        data.push(column(marksByLine[n], 1));
        series.push({
          stroke, paths: () => null,
          points: {show: true, size: 8, width: 1.5, fill: () => cssVariable('--panel'), filter: () => indices(UNCERTAIN)},
        });
      }
      const crossed = [...indices(INVALID), ...indices(UNSUSTAINED)];
      if (crossed.length > 0) {
        data.push(column(marksByLine[n], 1));
        series.push({stroke, width: 1.5, paths: crosses(crossed), points: {show: false}});
      }
      seriesRanges.push([first, series.length]);
    });

    const plot = figure.querySelector('.plot');
    const plotSize = () => {
      const width = printing ? 660 : plot.clientWidth;
      return {width, height: width < 500 ? 270 : 340};
    };
    const axis = (spec, overrides) => ({
      label: spec.label + (UNITS[spec.unit] ? ', ' + UNITS[spec.unit] : ''),
      stroke: () => cssVariable('--text'), font: '12px system-ui, sans-serif', labelFont: '12px system-ui, sans-serif',
      grid: {stroke: () => cssVariable('--border'), width: 1}, ticks: {stroke: () => cssVariable('--border'), width: 1},
      ...overrides,
    });
    const pad = (min, max, fraction) => {
      const padding = max > min ? (max - min) * fraction : Math.max(Math.abs(max) * 0.1, 0.05);
      return [min - padding, max + padding];
    };
    const legend = figure.querySelector('.legend');
    const cursorLabel = document.createElement('div');
    cursorLabel.className = 'at';
    cursorLabel.setAttribute('aria-live', 'polite');
    const values = [];
    const updateLegend = u => {
      const i = u.cursor.idx;
      const hasCursor = i !== null && i !== undefined && u.cursor.left >= 0;
      cursorLabel.textContent = !hasCursor ? '' : (chart.names ? '' : chart.x.label + ' ') + formatX(i);
      values.forEach((output, n) => { output.textContent = hasCursor ? formatMark(marksByLine[n][i]) : ''; });
    };
    const shadeIntervals = u => chart.lines.forEach((line, n) => {
      if (line.kind !== 'intervals' || !u.series[seriesRanges[n][0]].show) return;
      u.ctx.save();
      u.ctx.fillStyle = contrastColour(line.colour, 0.2);
      for (let i = 0; i + 1 < line.marks.length; i += 2) {
        const [left, right] = [i, i + 1].map(j => u.valToPos(x.to(line.marks[j][0]), 'x', true));
        u.ctx.fillRect(left, u.bbox.top, right - left, u.bbox.height);
      }
      u.ctx.restore();
    });
    const covered = (chart.y.covered || []).map(y.to);
    const u = new uPlot({
      ...plotSize(),
      legend: {show: false},
      cursor: {drag: {x: false, y: false}, points: {show: false}},
      scales: {
        x: {time: false, range: (_, min, max) => chart.x.scale === 'percentile' ? [0, max + 0.1] : pad(min, max, 0.04)},
        y: {range: (_, min, max) => min === null ? [0, 1] : pad(Math.min(min, ...covered), Math.max(max, ...covered), 0.05)},
      },
      axes: [
        axis(chart.x, {
          size: 32, labelSize: 22,
          splits: splits(chart.x.scale, positions, chart.names),
          values: (_, ticks) => ticks.map(v => chart.names ? chart.names[v] : formatTick(chart.x.unit, x.from(v))),
        }),
        axis(chart.y, {
          size: 62, labelSize: 20,
          splits: splits(chart.y.scale, []),
          values: (_, ticks) => ticks.map(v => formatTick(chart.y.unit, y.from(v))),
        }),
      ],
      series, bands,
      hooks: {setCursor: [updateLegend], drawAxes: [shadeIntervals]},
    }, data, plot);

    legend.append(cursorLabel);
    chart.lines.forEach((line, n) => {
      const button = document.createElement('button');
      button.type = 'button';
      button.setAttribute('aria-pressed', 'true');
      const swatch = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
      swatch.setAttribute('width', 30);
      swatch.setAttribute('height', 10);
      swatch.setAttribute('aria-hidden', 'true');
      const path = document.createElementNS('http://www.w3.org/2000/svg', 'path');
      path.setAttribute('d', line.kind === 'events' ? 'M11 5a4 4 0 1 0 8 0a4 4 0 1 0-8 0'
        : line.kind === 'points' ? 'M14 5a1 1 0 1 0 2 0a1 1 0 1 0-2 0' : 'M0 5H30');
      path.setAttribute('fill', 'none');
      path.setAttribute('stroke-width', {measured: 2.5, intervals: 10}[line.kind] || 1.5);
      path.setAttribute('stroke-opacity', line.kind === 'intervals' ? 0.3 : 1);
      path.setAttribute('stroke-dasharray', dashOf(line).join(' '));
      swatch.append(path);
      const name = document.createElement('span');
      name.textContent = line.name;
      values.push(document.createElement('output'));
      button.append(swatch, name, values[n]);
      button.addEventListener('click', () => {
        const show = button.getAttribute('aria-pressed') !== 'true';
        button.setAttribute('aria-pressed', String(show));
        u.batch(() => {
          for (let i = seriesRanges[n][0]; i < seriesRanges[n][1]; i++) u.setSeries(i, {show});
        });
      });
      legend.append(button);
    });
    plot.addEventListener('keydown', event => {
      const steps = {ArrowLeft: -1, ArrowRight: 1, Home: -xValues.length, End: xValues.length};
      if (!(event.key in steps)) return;
      event.preventDefault();
      const from = u.cursor.left >= 0 && u.cursor.idx !== null ? u.cursor.idx : -1;
      const to = Math.min(xValues.length - 1, Math.max(0, from + steps[event.key]));
      u.setCursor({left: u.valToPos(positions[to], 'x'), top: u.bbox.height / devicePixelRatio / 2});
    });
    plot.addEventListener('blur', () => u.setCursor({left: -10, top: -10}));

    const recolour = () => {
      legend.querySelectorAll('path').forEach((path, n) => path.setAttribute('stroke', contrastColour(chart.lines[n].colour)));
    };
    const fit = () => {
      const size = plotSize();
      if (size.width > 0 && size.width !== u.width) u.setSize(size);
    };
    recolour();
    new ResizeObserver(() => printing || fit()).observe(plot);
    plots.push({u, chart, positions, own: seriesRanges, redraw: () => { fit(); recolour(); u.redraw(false); }});
  };

  document.querySelectorAll('.rounds').forEach(order => {
    const rows = JSON.parse(order.dataset.rows);
    order.querySelectorAll('[data-forks]').forEach(round => round.dataset.forks.split(' ').forEach(fork => {
      const [, index, row, failed] = /^(\d+):(\d+)(x?)$/.exec(fork);
      const square = document.createElement('i');
      square.setAttribute('role', 'img');
      square.title = index + ': ' + rows[row][0];
      square.style.background = rows[row][1];
      square.textContent = failed;
      if (failed) square.className = 'failed';
      round.append(square);
    }));
  });

  document.querySelectorAll('.flame').forEach(graph => graph.addEventListener('click', event => {
    graph.querySelectorAll('.zoomed').forEach(frame => frame.classList.remove('zoomed'));
    for (let frame = event.target.closest('div'); frame !== graph; frame = frame.parentElement) frame.classList.add('zoomed');
  }));

  const redrawAll = () => plots.forEach(plot => plot.redraw());
  document.querySelectorAll('figure[data-chart]').forEach(figure => draw(figure, charts[figure.dataset.chart]));
  dark.addEventListener('change', redrawAll);
  addEventListener('beforeprint', () => { printing = true; redrawAll(); });
  addEventListener('afterprint', () => { printing = false; redrawAll(); });
  window.fizeau = {plots};
})();
