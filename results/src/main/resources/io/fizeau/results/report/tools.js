'use strict';
// What a reader can do with a chart or a table: zoom, save it as an image, and read it on a phone.

const addButton = (parent, className, text, action) => {
  const button = Object.assign(document.createElement('button'), {type: 'button', className, textContent: text});
  button.addEventListener('click', action);
  parent.append(button);
  return button;
};

// Reports the x range of each drag over a uPlot chart. uPlot's own selection does not follow a finger.
const onDrag = (u, select) => {
  const MIN_WIDTH = 8;
  const at = event => Math.min(u.over.clientWidth, Math.max(0, event.clientX - u.over.getBoundingClientRect().left));
  const show = (from, to) =>
    u.setSelect({left: Math.min(from, to), width: Math.abs(to - from), top: 0, height: u.over.clientHeight}, false);
  let start = null;
  const end = () => {
    start = null;
    show(0, 0);
  };
  u.over.addEventListener('pointerdown', event => {
    if (event.button !== 0) return;
    start = at(event);
    u.over.setPointerCapture(event.pointerId);
  });
  u.over.addEventListener('pointermove', event => start === null || show(start, at(event)));
  u.over.addEventListener('pointercancel', end);
  u.over.addEventListener('pointerup', event => {
    const ends = start === null ? [0, 0] : [start, at(event)].sort((a, b) => a - b);
    end();
    if (ends[1] - ends[0] >= MIN_WIDTH) select(ends.map(position => u.posToVal(position, 'x')));
  });
};

// The x range in view, which a chart shares with the panel below it.
class Zoom {
  static #MAX_FACTOR = 1e4;
  listeners = [];

  constructor(whole) {
    this.whole = this.range = whole;
  }

  // Shows a span around a position, moved into the whole range.
  show(centre, wantedSpan) {
    const [first, last] = this.whole;
    const span = Math.max(wantedSpan, (last - first) / Zoom.#MAX_FACTOR);
    const min = Math.max(first, Math.min(centre - span / 2, last - span));
    this.range = span < 0.999 * (last - first) ? [min, min + span] : this.whole;
    this.listeners.forEach(listener => listener());
  }
}

const addZoom = (tools, plot, u, zoom) => {
  const reset = addButton(tools, 'reset', 'Reset zoom', () => {
    zoom.show(0, Infinity);
    // The button is now hidden, and cannot keep the focus.
    plot.focus({preventScroll: true});
  });
  const hint = tools.appendChild(Object.assign(document.createElement('span'), {textContent: 'Drag or press + to zoom.'}));
  reset.hidden = true;
  zoom.listeners.push(() => {
    u.batch(() => u.setScale('x', {min: zoom.range[0], max: zoom.range[1]}));
    reset.hidden = zoom.range === zoom.whole;
    hint.hidden = !reset.hidden;
  });
  onDrag(u, ([min, max]) => zoom.show((min + max) / 2, max - min));
};

// Lets the keys move the cursor and zoom around it. The view follows the cursor.
const addKeys = (plot, u, zoom) => plot.addEventListener('keydown', event => {
  const [positions] = u.data;
  const [min, max] = zoom.range;
  const current = u.cursor.left >= 0 ? u.cursor.idx : null;
  const target = {
    ArrowLeft: current === null ? positions.findLastIndex(at => at <= max) : current - 1,
    ArrowRight: current === null ? positions.findLastIndex(at => at < min) + 1 : current + 1,
    Home: 0,
    End: Infinity,
  }[event.key];
  const factor = {'+': 0.5, '=': 0.5, '-': 2, '0': Infinity}[event.key];
  if ((target ?? factor) === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  const index = target ?? current;
  const at = index === null ? (min + max) / 2 : positions[Math.min(positions.length - 1, Math.max(0, index))];
  if (factor || at < min || at > max) zoom.show(at, (max - min) * (factor ?? 1));
  if (index !== null) u.setCursor({left: u.valToPos(at, 'x'), top: u.over.clientHeight / 2});
});

const IMAGE = {width: 1280, margin: 32, plotHeight: 540};
const imageScale = () => Math.max(2, Math.ceil(devicePixelRatio));

// Returns the lines of a text, at the context's font.
const wrapText = (ctx, text, width) => text.split(' ').filter(word => word).reduce((lines, word) => {
  const longer = lines.length > 0 && `${lines.at(-1)} ${word}`;
  return longer && ctx.measureText(longer).width <= width ? [...lines.slice(0, -1), longer] : [...lines, word];
}, []);

// Copies an SVG element with its current colours, and returns a promise of the image.
const imageOfSvg = async svg => {
  const copy = svg.cloneNode(true);
  const {width, height} = svg.viewBox.baseVal;
  if (width > 0) Object.entries({width, height}).forEach(([name, value]) => copy.setAttribute(name, value));
  const image = new Image();
  image.src = 'data:image/svg+xml,' + encodeURIComponent(new XMLSerializer().serializeToString(copy));
  await image.decode();
  return image;
};

// Downloads a PNG on white: the title, a picture in the full width, a legend of [image, name] pairs, and the caption.
const saveImage = ({title, picture, legend, caption}) => {
  const {width, margin} = IMAGE;
  const innerWidth = width - 2 * margin;
  const canvas = document.createElement('canvas');
  const ctx = canvas.getContext('2d');
  // Draws everything, and returns the height that it needs.
  const compose = () => {
    let y = margin / 2;
    const paragraph = (text, size, weight, colour) => {
      Object.assign(ctx, {font: `${weight} ${size}px system-ui, sans-serif`, fillStyle: colour});
      wrapText(ctx, text, innerWidth).forEach(line => ctx.fillText(line, margin, y += Math.round(1.4 * size)));
    };
    paragraph(title, 22, 'bold', '#000');
    // Whole pixels, because a picture between two would be blurred.
    const pictureHeight = Math.round(picture.height * innerWidth / picture.width);
    ctx.drawImage(picture, margin, y + 12, innerWidth, pictureHeight);
    y += pictureHeight + 12;
    ctx.font = '16px system-ui, sans-serif';
    let x = Infinity;
    legend.forEach(([swatch, name]) => {
      const entryWidth = swatch.width + 8 + ctx.measureText(name).width;
      if (x + entryWidth > width - margin) [x, y] = [margin, y + 24];
      ctx.drawImage(swatch, x, y - 10);
      ctx.fillText(name, x + swatch.width + 8, y);
      x += entryWidth + 24;
    });
    y += 6;
    paragraph(caption, 13, 'normal', '#444');
    return y + margin / 2;
  };
  const scale = imageScale();
  Object.assign(canvas, {height: Math.ceil(scale * compose()), width: scale * width});
  ctx.fillStyle = '#fff';
  ctx.fillRect(0, 0, canvas.width, canvas.height);
  ctx.scale(scale, scale);
  compose();
  const name = title.toLowerCase().match(/[\p{L}\p{N}]+/gu)?.join('-').slice(0, 200) ?? 'chart';
  Object.assign(document.createElement('a'), {download: name + '.png', href: canvas.toDataURL()}).click();
};

// On a phone, scrolling would cut numbers. So a table that is too wide puts each row's cells under its name, with their headings.
const stackIfTooWide = container => {
  const table = container.firstElementChild;
  let width = 0;
  new ResizeObserver(() => {
    if (container.clientWidth === width) return;
    width = container.clientWidth;
    requestAnimationFrame(() => {
      table.classList.remove('stacked');
      if (!matchMedia('(max-width: 46rem)').matches || container.scrollWidth <= container.clientWidth) return;
      const [headings, ...rows] = [...table.rows].map(row => [...row.cells]);
      rows.forEach(cells => cells.forEach((cell, i) => { cell.dataset.heading = headings[i].textContent; }));
      table.classList.add('stacked');
    });
  }).observe(container);
};
