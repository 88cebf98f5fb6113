'use strict';
// The numbers of a chart: scales, ticks and formats. uPlot sees only linear scales, so a position is a transformed value.

const SCALES = {
  linear: {to: v => v, from: v => v},
  names: {to: v => v, from: v => v},
  log: {to: Math.log10, from: v => 10 ** v},
  percentile: {to: q => -Math.log10(1 - q / 100), from: v => 100 * (1 - 10 ** -v)},
};

// For each multiple of a unit: the value from which it applies, its name and its size.
const COUNTS = [[1e9, 'G', 1e9], [1e6, 'M', 1e6], [1e4, 'k', 1e3], [0, '', 1]];
const MULTIPLES = {
  time: [[1e9, ' s', 1e9], [1e6, ' ms', 1e6], [1e3, ' us', 1e3], [0, ' ns', 1]],
  bytes: [[1e9, ' GB', 1e9], [1e6, ' MB', 1e6], [1e4, ' kB', 1e3], [0, ' B', 1]],
  percent: [[0, ' %', 1]],
  count: COUNTS,
  rate: COUNTS,
};
// The units that are too long for a tick: how an axis label ends, and how a value does.
const LONG_UNITS = {count: [', 1/s', '/s'], rate: [', 1/s', '/s'], mbit: [', Mbit/s', ' Mbit/s']};

const upToDigits = count => v => String(Number(v.toPrecision(count)));
const threeDigits = v => v === 0 || v.toPrecision(3).includes('e') ? upToDigits(3)(v) : v.toPrecision(3);
const formatScaled = (unit, v, digits) => {
  const [, name, size] = MULTIPLES[unit]?.find(([threshold]) => Math.abs(digits(v)) >= threshold) ?? [0, '', 1];
  return digits(v / size) + name;
};
// Where a unit is not rounded to three significant digits, as in the tables.
const DIGITS = {
  // Near 100, the digits that matter are those of the rest.
  percent: v => upToDigits(v > 99 && v < 100 ? 3 - Math.floor(Math.log10(100 - v)) : 3)(v),
  rate: upToDigits(4),
  // A size of 1024 B is not 1020.
  number: v => Number.isInteger(v) ? String(v) : threeDigits(v),
};
// A number of the x axis is a parameter or a time, whose neighbour may differ only in its last digit.
const formatMeasured = (unit, v, isX) => isX && unit === 'number' ? formatExact(unit, v) : formatScaled(unit, v, DIGITS[unit] ?? threeDigits);
const formatWithUnit = (unit, v, isX) => formatMeasured(unit, v, isX) + (LONG_UNITS[unit]?.[1] ?? '');
// Drops only the rounding errors of a scale, so that different ticks have different labels at any zoom.
const formatExact = (unit, v) => formatScaled(unit, v, upToDigits(12));
const axisLabel = axis => axis.label + (LONG_UNITS[axis.unit]?.[0] ?? '');

// The estimated width of a label's character, in CSS pixels.
const CHARACTER_WIDTH = 7;

// Five steps leave at least two ticks after rounding.
const linearTicks = (min, max, maxTicks) => {
  const rawStep = (max - min) / Math.max(5, maxTicks);
  const power = 10 ** Math.floor(Math.log10(rawStep));
  const step = power * [1, 2, 5, 10].find(factor => power * factor >= rawStep);
  const ticks = [];
  for (let i = Math.ceil(min / step); i * step <= max; i++) ticks.push(i * step);
  return ticks;
};

const logTicks = (min, max, maxTicks) => {
  if (max - min < 0.5) return linearTicks(10 ** min, 10 ** max, maxTicks).map(Math.log10);
  const mantissas = max - min < 1 ? [1, 1.5, 2, 3, 4, 5, 7] : max - min < 3 ? [1, 2, 5] : [1];
  const step = mantissas.length > 1 ? 1 : Math.max(1, Math.ceil((max - min) / maxTicks));
  const ticks = [];
  for (let decade = Math.floor(min); decade <= max; decade += step) {
    mantissas.forEach(mantissa => ticks.push(decade + Math.log10(mantissa)));
  }
  return ticks.filter(v => v >= min && v <= max);
};

// Returns the usual percentiles from p99 outwards or, if few are in view, those whose distance from 100% is round, the
// shortest first. A narrow chart keeps the first ones.
const percentileTicks = (min, max, maxTicks) => {
  const nines = Array.from({length: Math.floor(max)}, (_, i) => i + 2);
  const usual = [...nines, 1, Math.log10(2), 0].filter(v => v >= min && v <= max);
  const length = at => formatExact('percent', SCALES.percentile.from(at)).length;
  return usual.length > 2 ? usual : logTicks(2 - max, 2 - min, maxTicks).map(v => 2 - v).sort((a, b) => length(a) - length(b));
};

const ROUND_TICKS = {linear: linearTicks, log: logTicks, percentile: percentileTicks};

// Returns the options of uPlot for the ticks of an x axis with the given measured values.
const xTicks = ({x: {scale, unit}, names}, values) => {
  const measured = new Map(values.map(v => [SCALES[scale].to(v), v]));
  const label = at => names ? names[at]
    : measured.has(at) ? formatMeasured(unit, measured.get(at), true) : formatExact(unit, SCALES[scale].from(at));
  const splits = (u, _, min, max) => {
    const width = u.bbox.width / devicePixelRatio;
    const maxTicks = width / 70;
    if (names) {
      const step = Math.max(1, Math.ceil(names.length / Math.max(1, maxTicks)));
      return [...names.keys()].filter(i => i % step === 0 && i >= min && i <= max);
    }
    const fits = (a, b) => label(a) !== label(b)
      && Math.abs(a - b) * width / (max - min) > CHARACTER_WIDTH * (label(a).length + label(b).length + 3) / 2;
    const spaced = ticks => ticks.reduce((kept, at) => kept.every(other => fits(at, other)) ? [...kept, at] : kept, []);
    const isFew = scale === 'log' || (scale === 'linear' && measured.size <= 12);
    const atValues = spaced(isFew ? [...measured.keys()].filter(at => at >= min && at <= max) : []);
    return atValues.length >= Math.min(2, measured.size) ? atValues : spaced(ROUND_TICKS[scale](min, max, maxTicks)).sort((a, b) => a - b);
  };
  return {splits, values: (_, ticks) => ticks.map(label)};
};

// Returns the options of uPlot for the ticks of a y axis, whose margin grows with their labels.
const yTicks = ({y: {scale, unit}}) => ({
  splits: (u, _, min, max) => ROUND_TICKS[scale](min, max, u.bbox.height / devicePixelRatio / 34),
  values: (_, ticks) => {
    const values = ticks.map(SCALES[scale].from);
    return values.map(v => formatExact(unit === 'number' && values.some(each => Math.abs(each) >= 1e5) ? 'count' : unit, v));
  },
  size: (_, labels) => Math.max(62, ...(labels ?? []).map(text => 13 + CHARACTER_WIDTH * text.length)),
});
