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

const IMAGE = {width: 1280, margin: 32, plotHeight: 540};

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
      wrapText(ctx, text, innerWidth).forEach(line => ctx.fillText(line, margin, y += 1.4 * size));
    };
    paragraph(title, 22, 'bold', '#000');
    const pictureHeight = picture.height * innerWidth / picture.width;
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
  const scale = Math.max(2, devicePixelRatio);
  Object.assign(canvas, {height: Math.ceil(scale * compose()), width: scale * width});
  ctx.fillStyle = '#fff';
  ctx.fillRect(0, 0, canvas.width, canvas.height);
  ctx.scale(scale, scale);
  compose();
  const name = title.toLowerCase().match(/[\p{L}\p{N}]+/gu)?.join('-').slice(0, 80) ?? 'chart';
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
