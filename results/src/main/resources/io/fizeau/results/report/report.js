'use strict';
// Renders each chart of the JSON in #data into the figure whose data-chart attribute has its index. Horizontal charts are
// already in the page, as SVG.
(() => {
  const DASHES = [[], [7, 4], [10, 3, 2, 3], [14, 5], [4, 2]];
  const DOTS = [2, 3];
  // The paths of marks, from their centre, for a radius. A dotted line has lost its dashes, so it gets the marks of its style.
  const CROSS = r => `m${-r} ${-r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`;
  const MARKS = [
    () => '',
    r => `m${-r} ${-r}h${2 * r}v${2 * r}h${-2 * r}z`,
    r => `m0 ${-r}l${r} ${2 * r}h${-2 * r}z`,
    r => `m0 ${-r}l${r} ${r}l${-r} ${r}l${-r} ${-r}z`,
  ];
  const LIGHT = {'--background': '#fff', '--panel': '#fff', '--text': '#000', '--muted': '#444', '--border': '#ccc'};
  const [INVALID, VALID, UNCERTAIN, UNSUSTAINED] = [0, 1, 2, 3]; // PointKind
  const charts = JSON.parse(document.getElementById('data').textContent);
  // [x, y] abbreviates a single valid value.
  charts.forEach(chart => chart.lines.forEach(line => line.marks.forEach(mark => mark.length === 2 && mark.push(mark[1], mark[1], VALID))));
  // A chart against the offered rate rounds all rates as the table of a sweep does.
  charts.filter(chart => chart.x.unit === 'count').flatMap(chart => [chart.x, chart.y]).filter(axis => axis.unit === 'count')
    .forEach(axis => { axis.unit = 'rate'; });
  const dashOf = line => ['measured', 'errorbars'].includes(line.kind) ? DASHES[line.style % DASHES.length]
    : line.kind === 'model' ? [3, 4] : [];
  // The cursor and the table step through the other lines only.
  const isAnnotation = line => ['reference', 'intervals', 'marker'].includes(line.kind);
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const plots = [];
  // The size of the charts on paper or in an image, where they have light colours; null on the screen.
  let fixedSize = null;

  // Each row has a fixed colour, which is lightened or darkened if its contrast with the background is too low.
  const cssVariable = name =>
    fixedSize ? LIGHT[name] : getComputedStyle(document.documentElement).getPropertyValue(name).trim();
  const rgb = hex => [1, 3, 5].map(i => parseInt(hex.slice(i, i + 2), 16));
  const luminance = colour => {
    const [r, g, b] = colour.map(c => (c /= 255) <= 0.03928 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4);
    return 0.2126 * r + 0.7152 * g + 0.0722 * b;
  };
  const contrastColour = (hex, alpha = 1) => {
    const isDark = dark.matches && !fixedSize;
    const background = isDark ? 0.016 : 0.91;
    // Black would become the grey of the models.
    let colour = rgb(isDark && hex === '#000000' ? '#e6e6e3' : hex);
    const contrast = () => {
      const l = luminance(colour);
      return (Math.max(l, background) + 0.05) / (Math.min(l, background) + 0.05);
    };
    for (let i = 0; i < 20 && contrast() < (isDark ? 4 : 1.8); i++) {
      colour = colour.map(c => isDark ? c + (255 - c) * 0.12 : c * 0.94);
    }
    return `rgba(${colour.map(Math.round)},${alpha})`;
  };

  const painted = [];
  const paint = (element, property, hex) => {
    const apply = () => { element.style[property] = contrastColour(hex); };
    painted.push(apply);
    apply();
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
    stackIfTooWide(container);
  };

  // Returns a path builder for uPlot that draws a mark at each of the given points.
  const marksAt = (indices, mark) => (u, series) => {
    const {left, top, width, height} = u.bbox;
    const centres = indices.map(i => `${u.valToPos(u.data[0][i], 'x', true)} ${u.valToPos(u.data[series][i], 'y', true)}`);
    return {
      stroke: new Path2D(centres.map(at => `M${at}${mark(4 * devicePixelRatio)}`).join('')),
      clip: new Path2D(`M${left} ${top}h${width}v${height}h${-width}z`),
    };
  };

  // Saves a figure. The function returns its picture, once the charts are drawn in light colours.
  const save = async (figure, picture) => {
    setFixedSize({width: IMAGE.width - 2 * IMAGE.margin, height: IMAGE.plotHeight});
    try {
      await new Promise(requestAnimationFrame);
      const [title, caption] = figure.querySelector('figcaption').childNodes;
      const entries = [...figure.querySelectorAll('.legend [aria-pressed=true]')];
      saveImage({
        title: title.textContent,
        caption: caption?.textContent ?? '',
        picture: await picture(),
        legend: await Promise.all(entries.map(async entry => [await imageOfSvg(entry.firstChild), entry.children[1].textContent])),
      });
    } finally {
      setFixedSize(null);
    }
  };
  const addTools = (after, picture) => {
    const tools = document.createElement('div');
    tools.className = 'tools';
    after.after(tools);
    addButton(tools, 'save', 'Save as image', () => save(after.closest('figure'), picture));
    return tools;
  };
  // uPlot draws at the resolution of the screen, which an image or paper would enlarge.
  const sharpen = ({ctx}) => {
    if (!fixedSize) return;
    const factor = imageScale() / devicePixelRatio;
    Object.assign(ctx.canvas, {width: factor * ctx.canvas.width, height: factor * ctx.canvas.height});
    ctx.scale(factor, factor);
  };

  const draw = (figure, chart) => {
    const x = SCALES[chart.x.scale];
    const y = SCALES[chart.y.scale];
    const isPlottable = v => chart.y.scale !== 'log' || v > 0;
    const xValues = [...new Set(chart.lines.filter(line => !isAnnotation(line)).flatMap(line => line.marks.map(mark => mark[0])))]
      .filter(v => chart.x.scale !== 'log' || v > 0).sort((a, b) => a - b);
    const positions = xValues.map(x.to);
    const index = new Map(xValues.map((v, i) => [v, i]));
    // null is a missing value and breaks the line. undefined is an x value of other lines only, which uPlot spans.
    const marksByLine = chart.lines.map(line => {
      const marks = new Array(xValues.length).fill(undefined);
      line.marks.forEach(mark => {
        if (!isAnnotation(line) && index.has(mark[0])) marks[index.get(mark[0])] = mark.length > 1 && isPlottable(mark[1]) ? mark : null;
      });
      return marks;
    });
    const column = (marks, i) => marks.map(mark => mark ? (isPlottable(mark[i]) ? y.to(mark[i]) : null) : mark);

    const formatX = i => chart.names ? chart.names[Math.round(xValues[i])] : formatWithUnit(chart.x.unit, xValues[i], true);
    const isCurve = chart.x.scale === 'percentile';
    const markOf = line => isCurve ? MARKS[line.style % MARKS.length] : MARKS[0];
    const formatMark = mark => {
      if (!mark) return '';
      const text = v => formatMeasured(chart.y.unit, v);
      return (mark[4] === UNCERTAIN ? '~' : '') + formatWithUnit(chart.y.unit, mark[1])
        + (mark[2] < mark[3] ? ` (${text(mark[2])} - ${text(mark[3])})` : '')
        + (mark[5] ? ', ' + mark[5] : '') + (mark[4] === INVALID ? ', INVALID' : '');
    };
    figure.querySelector('details').addEventListener('toggle', event => {
      const shown = [...chart.lines.entries()].filter(([, line]) => line.kind === 'reference' || !isAnnotation(line));
      const cell = (line, n, i) => formatMark(line.kind === 'reference' ? line.marks[0] : marksByLine[n][i]);
      const rows = [[chart.x.label, ...shown.map(([, line]) => line.name)],
        ...xValues.map((_, i) => [formatX(i), ...shown.map(([n, line]) => cell(line, n, i))])];
      appendTable(event.target, rows);
    }, {once: true});

    const data = [positions];
    const series = [{}];
    const bands = [];
    const seriesRanges = [];
    chart.lines.forEach((line, n) => {
      const first = series.length;
      const dash = dashOf(line).map(length => length * devicePixelRatio);
      const indices = kind => marksByLine[n].map((mark, i) => mark && mark[4] === kind ? i : -1).filter(i => i >= 0);
      const stroke = () => contrastColour(line.colour);
      const isLine = ['measured', 'errorbars'].includes(line.kind);
      const isDense = line.marks.length > 30;
      const width = isLine && !isDense ? 2 : 1.5;
      // A percentile curve is dotted from its first uncertain mark on, and has no band there.
      const dottedFrom = isCurve ? Math.min(...indices(UNCERTAIN)) : Infinity;
      const solid = marksByLine[n].map((mark, i) => i <= dottedFrom ? mark : undefined);
      data.push(column(solid, 1), column(solid, 3), column(solid, 2));
      const dots = {show: true, size: isDense ? 3 : 6, fill: stroke, filter: () => indices(VALID)};
      series.push(line.kind === 'events' ? {
        stroke, paths: () => null, points: {show: true, size: 9, width: 0, fill: () => contrastColour(line.colour, 0.5)},
      } : line.kind === 'points' ? {
        stroke, paths: () => null, points: {...dots, size: 5},
      } : line.kind === 'area' ? {
        stroke, width, fill: () => contrastColour(line.colour, 0.3), points: {show: false},
      } : isLine || (line.kind === 'model' && !chart.names) ? {
        stroke, dash, width, points: isLine && !isCurve ? dots : {show: false},
      } : {stroke, paths: () => null, points: {show: false}});
      for (let i = 0; i < 2; i++) series.push({stroke: 'transparent', width: 0, points: {show: false}});
      if (line.kind === 'measured') bands.push({series: [first + 1, first + 2], fill: () => contrastColour(line.colour, 0.16)});
      if (dottedFrom < Infinity) {
        data.push(column(marksByLine[n].map((mark, i) => i >= dottedFrom ? mark : undefined), 1));
        series.push({stroke, width, dash: DOTS.map(length => length * devicePixelRatio), points: {show: false}});
        data.push(data.at(-1));
        series.push({stroke, width: 1.5, paths: marksAt(indices(UNCERTAIN), markOf(line)), points: {show: false}});
      } else if (indices(UNCERTAIN).length > 0) {
        data.push(column(marksByLine[n], 1));
        series.push({
          stroke, paths: () => null,
          points: {show: true, size: 8, width: 1.5, fill: () => cssVariable('--panel'), filter: () => indices(UNCERTAIN)},
        });
      }
      const crossed = [...indices(INVALID), ...indices(UNSUSTAINED)];
      if (crossed.length > 0) {
        data.push(column(marksByLine[n], 1));
        series.push({stroke, width: 1.5, paths: marksAt(crossed, CROSS), points: {show: false}});
      }
      seriesRanges.push([first, series.length]);
    });

    const plot = figure.querySelector('.plot');
    const plotSize = () => fixedSize ?? {width: plot.clientWidth, height: plot.clientWidth < 500 ? 270 : 340};
    const axis = (spec, overrides) => ({
      label: axisLabel(spec),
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
    // Lines with equal names share a legend entry.
    const entries = [...new Set(chart.lines.map(line => line.name))].filter(name => name).map(name => ({
      name, output: document.createElement('output'), lines: chart.lines.flatMap((line, n) => line.name === name ? [n] : []),
    }));
    const updateLegend = u => {
      const i = u.cursor.idx;
      const hasCursor = i !== null && i !== undefined && u.cursor.left >= 0;
      // Only the label has the unit of a plain number.
      const quantity = chart.y.unit === 'number' ? chart.y.label + ' at ' : '';
      cursorLabel.textContent = !hasCursor ? '' : quantity + (chart.names ? '' : chart.x.label + ' ') + formatX(i);
      entries.forEach(({output, lines}) => {
        output.textContent = hasCursor ? lines.map(n => formatMark(marksByLine[n][i])).filter(text => text).join('; ') : '';
      });
    };
    const shadeIntervals = u => chart.lines.forEach((line, n) => {
      if (line.kind !== 'intervals' || !u.series[seriesRanges[n][0]].show) return;
      u.ctx.save();
      u.ctx.fillStyle = contrastColour(line.colour, 0.2);
      for (let i = 0; i + 1 < line.marks.length; i += 2) {
        const [left, right] = [i, i + 1].map(j => u.valToPos(x.to(line.marks[j][0]), 'x', true));
        const [from, to] = [left, right].map(at => Math.min(Math.max(at, u.bbox.left), u.bbox.left + u.bbox.width));
        u.ctx.fillRect(from, u.bbox.top, to - from, u.bbox.height);
      }
      u.ctx.restore();
    });
    // Returns the bars of the visible lines as [line, x, bottom, top].
    const stackedBars = isShown => {
      const tops = new Map();
      return chart.lines.flatMap((line, n) => line.kind !== 'bars' || !isShown(n) ? [] : line.marks.filter(mark => mark.length > 1).map(mark => {
        const bottom = tops.get(mark[0]) || 0;
        tops.set(mark[0], bottom + mark[1]);
        return [line, mark[0], bottom, bottom + mark[1]];
      }));
    };
    // Draws the kinds that uPlot lacks: bars, error bars, the ticks of a model, and reference lines.
    const drawShapes = u => {
      const {ctx, bbox} = u;
      const px = devicePixelRatio;
      const isShown = n => u.series[seriesRanges[n][0]].show;
      const left = v => u.valToPos(x.to(v), 'x', true);
      const top = v => isPlottable(v) ? u.valToPos(y.to(v), 'y', true) : bbox.top + bbox.height;
      const halfWidth = 0.4 * Math.min(bbox.width / 3, ...xValues.slice(1).map((v, i) => left(v) - left(xValues[i])));
      ctx.save();
      ctx.beginPath();
      ctx.rect(bbox.left, bbox.top, bbox.width, bbox.height);
      ctx.clip();
      ctx.setLineDash([]);
      stackedBars(isShown).forEach(([line, at, from, to]) => {
        ctx.fillStyle = contrastColour(line.colour);
        ctx.fillRect(left(at) - halfWidth, top(to), 2 * halfWidth, top(from) - top(to));
      });
      chart.lines.forEach((line, n) => {
        const path = isShown(n) && line.marks.filter(mark => mark.length > 1).map(([at, value, min, max]) => {
          if (line.kind === 'reference') return `M${bbox.left} ${top(value)}h${bbox.width}`;
          if (line.kind === 'model' && chart.names) return `M${left(at) - 12 * px} ${top(value)}h${24 * px}`;
          if (!['errorbars', 'points'].includes(line.kind) || !(min < max)) return '';
          return `M${left(at)} ${top(min)}V${top(max)}` + [min, max].map(v => `M${left(at) - 3 * px} ${top(v)}h${6 * px}`).join('');
        }).join('');
        if (!path) return;
        ctx.strokeStyle = contrastColour(line.colour);
        ctx.lineWidth = (line.kind === 'model' ? 2.5 : 1.5) * px;
        ctx.stroke(new Path2D(path));
      });
      ctx.restore();
    };
    // Each marker is shorter than the one to its left, so that it crosses no label.
    const drawMarkers = u => {
      const {ctx, bbox} = u;
      const px = devicePixelRatio;
      const markers = chart.lines.filter((line, n) => line.kind === 'marker' && u.series[seriesRanges[n][0]].show)
        .map(line => [u.valToPos(x.to(line.marks[0][0]), 'x', true), line])
        .filter(([left]) => left >= bbox.left && left <= bbox.left + bbox.width).sort(([a], [b]) => a - b);
      ctx.save();
      ctx.setLineDash([]);
      Object.assign(ctx, {font: `${12 * px}px system-ui, sans-serif`, textAlign: 'left', textBaseline: 'middle', lineJoin: 'round'});
      markers.forEach(([left, line], i) => {
        const top = bbox.top + bbox.height * (0.2 + i * Math.min(0.7 / markers.length, 18 * px / bbox.height));
        Object.assign(ctx, {strokeStyle: contrastColour(line.colour), lineWidth: 2 * px});
        ctx.stroke(new Path2D(`M${left} ${bbox.top + bbox.height}V${top}h${8 * px}`));
        const text = `${line.marks.at(-1)[5] ?? ''} ${line.name}`;
        const start = Math.min(left + 12 * px, u.width * px - ctx.measureText(text).width);
        Object.assign(ctx, {strokeStyle: cssVariable('--panel'), lineWidth: 4 * px, fillStyle: cssVariable('--text')});
        ctx.strokeText(text, start, top);
        ctx.fillText(text, start, top);
      });
      ctx.restore();
    };
    const covered = [
      ...chart.y.covered || [],
      ...chart.lines.some(line => line.kind === 'area') ? [0] : [],
      ...chart.lines.filter(line => line.kind === 'reference').flatMap(line => line.marks.map(mark => mark[1])),
      ...stackedBars(() => true).flatMap(bar => bar.slice(2)),
    ].filter(isPlottable).map(y.to);
    const ends = [positions[0], positions.at(-1), ...chart.lines.filter(line => ['intervals', 'marker'].includes(line.kind))
      .flatMap(line => line.marks.map(mark => x.to(mark[0])))];
    const wholeRange = isCurve ? [0, positions.at(-1) + 0.1]
      : chart.names && chart.lines.some(line => line.kind !== 'measured') ? [-0.5, chart.names.length - 0.5]
      : pad(Math.min(...ends), Math.max(...ends), 0.04);
    const zoom = 'below' in figure.dataset ? plots.at(-1).zoom : new Zoom(wholeRange);
    const u = new uPlot({
      ...plotSize(),
      // The right margin holds half of the last tick label.
      padding: [null, 34, null, null],
      legend: {show: false},
      // The values stay when the pointer or the focus leaves. Otherwise the legend would shrink, and move a control from under a tap.
      cursor: {drag: {x: false, y: false}, points: {show: false}, bind: {mousedown: () => null, dblclick: () => null, mouseleave: () => null}},
      scales: {
        x: {time: false, range: () => zoom.range},
        y: {range: (_, min, max) => min === null ? [0, 1] : pad(Math.min(min, ...covered), Math.max(max, ...covered), 0.05)},
      },
      axes: [axis(chart.x, {size: 32, labelSize: 22, ...xTicks(chart, xValues)}), axis(chart.y, {labelSize: 20, ...yTicks(chart)})],
      series, bands,
      hooks: {setCursor: [updateLegend], setSize: [sharpen], drawAxes: [shadeIntervals, drawShapes], draw: [drawMarkers]},
    }, data, plot);

    addZoom(addTools(legend, () => u.ctx.canvas), plot, u, zoom);
    addKeys(plot, u, zoom);

    legend.append(cursorLabel);
    entries.forEach(entry => {
      const line = chart.lines[entry.lines[0]];
      const isTick = line.kind === 'model' && chart.names;
      const button = document.createElement('button');
      button.type = 'button';
      button.setAttribute('aria-pressed', 'true');
      const swatch = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
      swatch.setAttribute('width', 30);
      swatch.setAttribute('height', 10);
      swatch.setAttribute('aria-hidden', 'true');
      const path = document.createElementNS('http://www.w3.org/2000/svg', 'path');
      path.setAttribute('d', line.kind === 'events' ? 'M13 5a2 2 0 1 0 4 0a2 2 0 1 0-4 0'
        : line.kind === 'points' ? 'M14 5a1 1 0 1 0 2 0a1 1 0 1 0-2 0' : isTick ? 'M9 5H21' : 'M0 5H30');
      path.setAttribute('fill', 'none');
      path.setAttribute('stroke-width', {measured: 2.5, errorbars: 2.5, events: 4, intervals: 10, area: 10, bars: 10}[line.kind] || (isTick ? 2.5 : 1.5));
      path.setAttribute('stroke-opacity', {intervals: 0.3, area: 0.4, events: 0.5}[line.kind] || 1);
      path.setAttribute('stroke-dasharray', isTick ? '' : dashOf(line).join(' '));
      paint(path, 'stroke', line.colour);
      const mark = document.createElementNS('http://www.w3.org/2000/svg', 'path');
      mark.setAttribute('d', 'M15 5' + markOf(line)(4));
      mark.setAttribute('fill', 'none');
      paint(mark, 'stroke', line.colour);
      swatch.append(path, mark);
      const name = document.createElement('span');
      name.textContent = line.name;
      button.append(swatch, name, entry.output);
      button.addEventListener('click', () => {
        const show = button.getAttribute('aria-pressed') !== 'true';
        button.setAttribute('aria-pressed', String(show));
        u.batch(() => entry.lines.forEach(n => {
          for (let i = seriesRanges[n][0]; i < seriesRanges[n][1]; i++) u.setSeries(i, {show});
        }));
      });
      legend.append(button);
    });

    const fit = () => {
      const size = plotSize();
      if (size.width > 0 && (size.width !== u.width || size.height !== u.height)) u.setSize(size);
    };
    new ResizeObserver(() => fixedSize || fit()).observe(plot);
    plots.push({u, chart, positions, zoom, own: seriesRanges, redraw: () => { fit(); u.redraw(false, true); }});
  };

  document.querySelectorAll('.rounds').forEach(order => {
    const rows = JSON.parse(order.dataset.rows);
    order.querySelectorAll('[data-forks]').forEach(round => round.dataset.forks.split(' ').forEach(fork => {
      const [, index, row, failed] = /^(\d+):(\d+)(x?)$/.exec(fork);
      const square = document.createElement('i');
      square.setAttribute('role', 'img');
      square.title = index + ': ' + rows[row][0];
      paint(square, 'background', rows[row][1]);
      square.textContent = failed;
      if (failed) square.className = 'failed';
      round.append(square);
    }));
  });

  document.querySelectorAll('.flame').forEach(graph => graph.addEventListener('click', event => {
    graph.querySelectorAll('.zoomed').forEach(frame => frame.classList.remove('zoomed'));
    for (let frame = event.target.closest('div'); frame !== graph; frame = frame.parentElement) frame.classList.add('zoomed');
  }));

  document.querySelectorAll('[data-colour]').forEach(key => paint(key, 'background', key.dataset.colour));
  document.querySelectorAll('.horizontal [stroke^="#"]').forEach(path => paint(path, 'stroke', path.getAttribute('stroke')));

  // The chart of a metric is drawn when it is first chosen.
  const drawVisible = parent => parent.querySelectorAll('figure[data-chart]').forEach(figure => {
    if (!figure.closest('[hidden]') && !figure.querySelector('canvas')) draw(figure, charts[figure.dataset.chart]);
  });
  document.querySelectorAll('.choice').forEach(choice => choice.addEventListener('change', event => {
    choice.querySelectorAll(':scope > div').forEach((option, i) => { option.hidden = i !== event.target.selectedIndex; });
    drawVisible(choice);
  }));

  const redrawAll = () => {
    painted.forEach(apply => apply());
    plots.forEach(plot => plot.redraw());
  };
  const setFixedSize = size => {
    fixedSize = size;
    redrawAll();
  };
  drawVisible(document);
  document.querySelectorAll('.horizontal').forEach(chart => addTools(chart, () => imageOfSvg(chart.querySelector('.beside'))));
  document.querySelectorAll('.wide').forEach(stackIfTooWide);
  dark.addEventListener('change', redrawAll);
  addEventListener('beforeprint', () => setFixedSize({width: 660, height: 340}));
  addEventListener('afterprint', () => setFixedSize(null));
  window.fizeau = {plots, contrastColour};
})();
