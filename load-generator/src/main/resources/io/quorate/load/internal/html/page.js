'use strict';

/*
 * The parts of a report, for report.js and rates.js. Text from the run is inserted only as text content, never as HTML. The
 * body's data attributes tell tests which charts were drawn and which errors occurred.
 */
const problems = [];
const problem = (text) => {
  problems.push(text);
  document.body.dataset.problems = JSON.stringify(problems);
};
document.body.dataset.problems = '[]';
window.addEventListener('error', (event) => problem(event.message));
window.addEventListener('unhandledrejection', (event) => problem(String(event.reason)));
document.addEventListener('securitypolicyviolation', (event) => problem(event.violatedDirective + ' ' + event.blockedURI));

const data = JSON.parse(document.getElementById('data').textContent);
const root = document.getElementById('report');

// ---- elements

/** Creates an element with a class; children are elements or text. */
const el = (name, cls, ...children) => {
  const element = document.createElement(name);
  if (cls) {
    element.className = cls;
  }
  for (const child of children) {
    if (child !== null && child !== undefined) {
      element.append(child instanceof Node ? child : String(child));
    }
  }
  return element;
};

const card = (title, ...children) => {
  const section = el('section', 'card', el('h2', '', title), ...children);
  root.append(section);
  return section;
};

const sentence = (text) => el('p', 'sentence', text);

/** Columns are {name, text}; text columns are aligned left. Cells are text or elements. */
const table = (columns, rows, cls) => {
  const head = el('tr', '');
  for (const column of columns) {
    const cell = el('th', column.text ? 'text' : '', column.name);
    cell.scope = 'col';
    head.append(cell);
  }
  const body = el('tbody', '');
  for (const row of rows) {
    const line = el('tr', row.cls || '');
    row.cells.forEach((value, i) => {
      const isName = i < (row.names || 0);
      const cell = el(isName ? 'th' : 'td', (columns[i].text ? 'text ' : '') + (columns[i].wrap ? 'wrap' : ''), value);
      if (isName) {
        cell.scope = 'row';
      }
      line.append(cell);
    });
    body.append(line);
  }
  const scroll = el('div', 'scroll', el('table', cls || '', el('thead', '', head), body));
  scroll.tabIndex = 0;
  scroll.setAttribute('role', 'region');
  scroll.setAttribute('aria-label', 'table');
  return scroll;
};

const facts = (pairs) => {
  const body = el('tbody', '');
  for (const [name, value] of pairs) {
    const key = el('th', '', name);
    key.scope = 'row';
    // Long values, such as a class path, are folded.
    const isLong = value.length > 300;
    body.append(el('tr', '', key, el('td', '', isLong ? folded(value.slice(0, 80) + '…', el('div', '', value)) : value)));
  }
  return el('table', 'facts', body);
};

const tile = (name, value, cls) => el('div', cls || '', el('dt', '', name), el('dd', '', value));

const folded = (title, content) => el('details', '', el('summary', '', title), content);

const badge = (kind, text, large) => {
  const signs = {good: '✓', warn: '!', bad: '✕'};
  return el('span', 'badge ' + kind + (large ? ' large' : ''), (signs[kind] ? signs[kind] + ' ' : '') + text);
};

// ---- numbers

const fixed = (value, digits) => value.toLocaleString('en-US', {minimumFractionDigits: digits, maximumFractionDigits: digits});
const whole = (value) => fixed(value, 0);
const decimal = (value) => value.toLocaleString('en-US', {maximumFractionDigits: Math.abs(value) < 1 ? 4 : Math.abs(value) < 10 ? 2 : 1});

/** Formats nanoseconds as milliseconds, with the same precision as on the terminal. */
const ms = (ns) => {
  const value = ns / 1e6;
  return fixed(value, value < 10 ? 3 : value < 100 ? 2 : value < 1000 ? 1 : 0);
};

/** Formats milliseconds as a rounded time with its unit, for axes. */
const roundTime = (value) => {
  const number = (v) => String(Number(v.toPrecision(3)));
  return value < 1e-3 ? number(value * 1e6) + ' ns'
    : value < 1 ? number(value * 1e3) + ' µs'
      : value < 1e3 ? number(value) + ' ms'
        : number(value / 1e3) + ' s';
};

const bytes = (count) => count < 1024 ? whole(count) + ' B'
  : count < 1048576 ? fixed(count / 1024, 1) + ' KiB'
    : fixed(count / 1048576, 1) + ' MiB';

/** Formats seconds since the start, for data tables and the cursor's readout. */
const clock = (seconds) => fixed(seconds, Number.isInteger(seconds) ? 0 : 1) + ' s';

const CLIENT_COLUMNS = ['clients', 'conflicts', 'slowest share', 'fair share'];
const clientCells = (clients) => [whole(clients.count), typeof clients.conflicts === 'number' ? whole(clients.conflicts) : 'not applicable',
  typeof clients.slowestShare === 'number' ? fixed(100 * clients.slowestShare, 2) + '%' : '-', fixed(100 * clients.fairShare, 2) + '%'];

const PERCENTILES = ['p50', 'p90', 'p99', 'p99.9', 'p99.99', 'max'];

const timeCells = (times) => PERCENTILES.map((name, i) => {
  if (times.count === 0) {
    return '-';
  }
  const mark = times.marks[i];
  const text = ms(times.ns[i]);
  if (mark === '') {
    return text;
  }
  return el('span', mark === '~' ? 'by-chance' : '', el('span', 'mark', mark === '>=' ? '≥' : mark), text);
});

// ---- colours

const style = getComputedStyle(document.documentElement);
const colour = (name) => style.getPropertyValue('--' + name).trim();
const TYPE_COLOURS = {get: 'blue', put: 'orange', delete: 'green', rmw: 'purple', cas: 'sky', increment: 'red',
    update: 'orange', create: 'purple'};
const SPARE_COLOURS = ['sky', 'red', 'green', 'purple'];
const typeColour = (type) => TYPE_COLOURS[type] || SPARE_COLOURS[type.length % SPARE_COLOURS.length];

// ---- charts

const charts = [];
let chartsDrawn = 0;
const font = (size) => size + 'px system-ui, -apple-system, "Segoe UI", Roboto, Arial, sans-serif';

const drawn = () => {
  chartsDrawn++;
  document.body.dataset.chartsDrawn = chartsDrawn;
  document.body.dataset.charts = charts.length;
};

/** Round down or up to 1, 2 or 5 times a power of ten. */
const roundDown = (value) => {
  const power = Math.pow(10, Math.floor(Math.log10(value) + 1e-9));
  const lead = value / power;
  return (lead >= 5 - 1e-9 ? 5 : lead >= 2 - 1e-9 ? 2 : 1) * power;
};
const roundUp = (value) => {
  const down = roundDown(value);
  if (down >= value * (1 - 1e-9)) {
    return down;
  }
  const lead = Math.round(down / Math.pow(10, Math.floor(Math.log10(down) + 1e-9)));
  return lead === 2 ? down * 2.5 : down * 2;
};

/** Ticks of a logarithmic axis: 1, 2 and 5 times the powers of ten, or fewer if that gives too many. */
const logTicks = (min, max, maxTicks) => {
  const leads = (list) => {
    const ticks = [];
    for (let power = Math.floor(Math.log10(min) - 1e-9); power <= Math.log10(max) + 1e-9; power++) {
      for (const lead of list) {
        const tick = lead * Math.pow(10, power);
        if (tick >= min * (1 - 1e-9) && tick <= max * (1 + 1e-9)) {
          ticks.push(Number(tick.toPrecision(6)));
        }
      }
    }
    return ticks;
  };
  for (const list of [[1, 2, 5], [1, 3], [1]]) {
    const ticks = leads(list);
    if (ticks.length <= maxTicks || list.length === 1) {
      return ticks;
    }
  }
  return [];
};

const extent = (lists) => {
  let min = Infinity;
  let max = -Infinity;
  for (const list of lists) {
    for (const value of list) {
      if (value !== null && value !== undefined && Number.isFinite(value)) {
        min = Math.min(min, value);
        max = Math.max(max, value);
      }
    }
  }
  return min <= max ? [min, max] : null;
};

/** The allowed tick spacings of the time axis, in seconds. */
const SECONDS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 14400];

/**
 * Creates a chart with its legend and its data table.
 *
 * spec: title, unit, label (for screen readers), x, range, series [{name, colour, dash, width, fill, values, format,
 * with}], log (y axis), height, percentiles or rates (x axis), yRange, markers, places (objectives), sync, at (formats the
 * cursor's x for the legend), columns and rows (of the data table)
 */
const chart = (spec) => {
  const figure = el('figure', '');
  figure.append(el('figcaption', '', el('h3', '', spec.title), el('span', 'unit', spec.unit || '')));
  const legend = el('div', 'series');
  const plot = el('div', 'plot');
  plot.tabIndex = 0;
  plot.setAttribute('role', 'img');
  plot.setAttribute('aria-label', spec.label + ' Arrow keys move the cursor; the numbers are in the table below.');
  const at = el('span', 'at', '');
  const shown = spec.series.map((series, i) => {
    if (series.inLegend === false) {
      return null;
    }
    const line = el('i', '');
    line.style.borderTopStyle = !series.dash ? 'solid' : series.dash[0] > 3 ? 'dashed' : 'dotted';
    line.style.borderTopWidth = Math.max(2, series.width || 2) + 'px';
    line.style.color = 'var(--' + series.colour + ')';
    const value = el('span', 'value', '');
    const button = el('button', '', line, series.name, value);
    button.type = 'button';
    button.setAttribute('aria-pressed', 'true');
    button.title = 'Show or hide';
    button.addEventListener('click', () => {
      const show = button.getAttribute('aria-pressed') !== 'true';
      button.setAttribute('aria-pressed', String(show));
      u.setSeries(i + 1, {show});
      (series.with || []).forEach((other) => u.setSeries(other + 1, {show}));
    });
    legend.append(button);
    return value;
  });
  legend.append(at);
  figure.append(legend, plot);

  const xRange = spec.range;
  const yExtent = spec.yRange || extent(spec.series.map((s) => s.values).concat(spec.places ? [spec.places.map((p) => p.y)] : []));
  const yRange = spec.log
    ? [roundDown(yExtent[0] * 0.95), roundUp(yExtent[1] * 1.05)]
    : [0, yExtent[1] > 0 ? yExtent[1] * 1.08 : 1];
  if (spec.log && yRange[0] >= yRange[1]) {
    yRange[1] = yRange[0] * 10;
  }
  const text = () => colour('muted');
  const grid = {stroke: () => colour('grid'), width: 1};
  const ticks = {stroke: () => colour('grid'), width: 1, size: 4};
  const hooks = {draw: [(u) => {
    spec.markers && drawOutages(u);
    (spec.markers || []).length > 0 && drawMarkers(u, spec.markers, spec.namesMarkers);
    spec.places && drawObjectives(u, spec.places);
    if (!u.hasBeenDrawn) {
      u.hasBeenDrawn = true;
      drawn();
    }
  }], setCursor: [(u) => {
    const idx = u.cursor.idx;
    const has = idx !== null && idx !== undefined && u.cursor.left >= 0;
    at.textContent = has ? spec.at(idx) : '';
    shown.forEach((cell, i) => {
      if (cell !== null) {
        // The grey tail of a percentile curve is a separate series.
        const lists = [i].concat(spec.series[i].with || []).map((k) => spec.series[k].values);
        const list = has ? lists.find((values) => values[idx] !== null && values[idx] !== undefined) : undefined;
        cell.textContent = list === undefined ? '' : spec.series[i].format(list[idx]);
      }
    });
  }]};
  const xAxis = {stroke: text, grid, ticks, font: font(12), labelFont: font(12), size: 34, label: spec.xLabel, labelSize: 20, labelGap: 0};
  if (spec.percentiles) {
    xAxis.splits = (u, axis, min, max) => logTicks(min, max, 0).filter((tick) => tick >= 1);
    xAxis.filter = (u, splits) => splits;
    xAxis.values = (u, splits) => splits.map(percentileName);
  } else if (spec.rates) {
    xAxis.splits = (u, axis, min, max) => logTicks(min, max, 10);
    xAxis.filter = (u, splits) => splits;
    xAxis.values = (u, splits) => splits.map(decimal);
  } else {
    xAxis.values = (u, splits) => splits.map((v) => Number(v.toPrecision(10)).toLocaleString('en-US'));
    xAxis.space = 60;
    xAxis.incrs = SECONDS;
  }
  const yAxis = {stroke: text, grid, ticks, font: font(12), size: 62};
  if (spec.log) {
    yAxis.splits = (u, axis, min, max) => logTicks(min, max, Math.max(3, (spec.height || 220) / 26));
    yAxis.filter = (u, splits) => splits;
    yAxis.values = (u, splits) => splits.map(roundTime);
  } else {
    yAxis.values = (u, splits) => splits.map((v) => Number(v.toPrecision(6)).toLocaleString('en-US'));
  }
  const u = new uPlot({
    width: 400,
    height: spec.height || 220,
    legend: {show: false},
    padding: [spec.namesMarkers && spec.markers.length > 0 ? MARKER_ROWS * 15 + 4 : 10, spec.percentiles || spec.rates ? 28 : 14, 0, 0],
    scales: {
      x: {time: false, distr: spec.percentiles || spec.rates ? 3 : 1, log: 10, range: (u, min, max) => zoomed(u, min, max, xRange)},
      y: {distr: spec.log ? 3 : 1, log: 10, range: yRange},
    },
    cursor: {
      sync: spec.sync ? {key: spec.sync, setSeries: false, scales: ['x', null]} : undefined,
      y: false,
      points: {size: 6},
      drag: {x: true, y: false},
    },
    axes: [xAxis, yAxis],
    series: [{}].concat(spec.series.map((series) => ({
      label: series.name,
      stroke: () => colour(series.colour),
      fill: series.fill ? () => colour(series.colour) + '26' : undefined,
      width: series.width || 2,
      dash: series.dash,
      spanGaps: false,
      points: series.inLegend === false || series.points === false ? {show: false} : {...spec.rates && {show: true}, size: 5, fill: () => colour(series.colour), stroke: () => colour(series.colour)},
    }))),
    hooks,
  }, [spec.x].concat(spec.series.map((s) => s.values)), plot);
  bindKeys(plot, u, spec.x);
  figure.append(folded('Chart data', table(spec.columns, spec.rows.map((cells) => ({cells, names: 1})))));
  charts.push({u, plot});
  return figure;
};

/** Returns the whole range, unless the reader has zoomed in by dragging; a double click resets the zoom. */
const zoomed = (u, min, max, whole) => {
  const isWhole = min === null || max === null || !u.hasBeenDrawn || (min <= u.data[0][0] && max >= u.data[0][u.data[0].length - 1]);
  return isWhole ? whole : [min, max];
};

const bindKeys = (plot, u, x) => {
  let at = -1;
  plot.addEventListener('keydown', (event) => {
    const step = {ArrowRight: 1, ArrowLeft: -1, PageUp: 10, PageDown: -10}[event.key];
    if (event.key === 'Escape') {
      at = -1;
      u.setCursor({left: -10, top: -10});
      return;
    }
    if (step === undefined && event.key !== 'Home' && event.key !== 'End') {
      return;
    }
    event.preventDefault();
    at = event.key === 'Home' ? 0 : event.key === 'End' ? x.length - 1 : Math.max(0, Math.min(x.length - 1, at + step));
    u.setCursor({left: u.valToPos(x[at], 'x'), top: 10});
  });
  plot.addEventListener('blur', () => u.setCursor({left: -10, top: -10}));
};

const percentileName = (x) => {
  if (x <= 1) {
    return '0%';
  }
  const nines = Math.round(Math.log10(x));
  return nines <= 1 ? '90%' : nines === 2 ? '99%' : '99.' + '9'.repeat(nines - 2) + '%';
};

/** Formats a percentile with all significant digits, for tables. */
const percentileText = (x) => {
  const digits = Math.max(0, Math.min(8, Math.ceil(Math.log10(x)) + 1));
  return Number((100 * (1 - 1 / x)).toFixed(digits)) + '%';
};

const outages = (data.failover && data.failover.outages) || [];

/** Shades the times in which operations failed. */
const drawOutages = (u) => {
  const ctx = u.ctx;
  const place = (ns) => Math.max(u.bbox.left, Math.min(u.bbox.left + u.bbox.width, u.valToPos(ns / 1e9, 'x', true)));
  ctx.save();
  ctx.fillStyle = colour('red') + '1f';
  for (const outage of outages) {
    const ends = [outage.writes, outage.reads].filter((each) => each.failed > 0).map((each) => each.fromNs + each.forNs);
    const left = place(outage.beganNs);
    ctx.fillRect(left, u.bbox.top, place(Math.max(...ends)) - left, u.bbox.height);
  }
  ctx.restore();
};

const MARKER_ROWS = 2;

/** Draws a vertical line for each event, with its name above if there is space. */
const drawMarkers = (u, markers, names) => {
  const ctx = u.ctx;
  const ratio = uPlot.pxRatio;
  ctx.save();
  ctx.strokeStyle = colour('muted');
  ctx.fillStyle = colour('text');
  ctx.lineWidth = ratio;
  ctx.font = font(11 * ratio);
  ctx.textBaseline = 'bottom';
  ctx.textAlign = 'left';
  const ends = [];
  for (const marker of markers) {
    const x = Math.round(u.valToPos(marker.x, 'x', true));
    if (x < u.bbox.left || x > u.bbox.left + u.bbox.width) {
      continue;
    }
    ctx.setLineDash([3 * ratio, 3 * ratio]);
    ctx.beginPath();
    ctx.moveTo(x, u.bbox.top);
    ctx.lineTo(x, u.bbox.top + u.bbox.height);
    ctx.stroke();
    if (names) {
      const width = ctx.measureText(marker.name).width;
      const isRight = x + width + 8 * ratio > u.bbox.left + u.bbox.width;
      const left = isRight ? x - width - 4 * ratio : x + 4 * ratio;
      let row = 0;
      while (row < MARKER_ROWS && ends[row] > left) {
        row++;
      }
      if (row < MARKER_ROWS) {
        ends[row] = left + width + 6 * ratio;
        const bottom = u.bbox.top - (3 + row * 15) * ratio;
        ctx.fillText(marker.name, left, bottom);
        ctx.setLineDash([]);
        ctx.beginPath();
        ctx.moveTo(x, u.bbox.top);
        ctx.lineTo(x, bottom - 10 * ratio);
        ctx.stroke();
      }
    }
  }
  ctx.restore();
};

/** Draws a diamond for each objective, filled if it was missed. */
const drawObjectives = (u, places) => {
  const ctx = u.ctx;
  const ratio = uPlot.pxRatio;
  ctx.save();
  ctx.font = font(12 * ratio);
  ctx.lineWidth = 2 * ratio;
  ctx.setLineDash([]);
  ctx.textAlign = 'left';
  for (const place of places) {
    const x = u.valToPos(place.x, 'x', true);
    const y = u.valToPos(place.y, 'y', true);
    if (x < u.bbox.left || x > u.bbox.left + u.bbox.width) {
      continue;
    }
    const r = 6 * ratio;
    ctx.strokeStyle = colour(place.state);
    ctx.fillStyle = place.state === 'bad' ? colour('bad') : colour('card');
    ctx.beginPath();
    ctx.moveTo(x, y - r);
    ctx.lineTo(x + r, y);
    ctx.lineTo(x, y + r);
    ctx.lineTo(x - r, y);
    ctx.closePath();
    ctx.fill();
    ctx.stroke();
    const width = ctx.measureText(place.name).width;
    const isRight = x + r + width + 8 * ratio > u.bbox.left + u.bbox.width;
    ctx.fillStyle = colour('text');
    ctx.textBaseline = 'bottom';
    ctx.fillText(place.name, isRight ? x - r - width - 2 * ratio : x + r + 2 * ratio, y - 2 * ratio);
  }
  ctx.restore();
};

// ---- the page

const fit = () => {
  for (const each of charts) {
    const width = Math.floor(each.plot.clientWidth);
    if (width > 0 && width !== each.u.width) {
      each.u.setSize({width, height: each.u.height});
    }
  }
};
const redraw = () => charts.forEach((each) => each.u.redraw(false, true));

/** Comes last. */
const finish = () => {
  root.append(el('footer', '', 'Generated by quorate from the run folder, at full resolution.'
    + ' This page needs no network. Charts: uPlot, MIT licence.'));
  document.body.dataset.charts = charts.length;
  document.body.dataset.chartsDrawn = chartsDrawn;
  fit();
  new ResizeObserver(fit).observe(root);
  for (const query of ['(prefers-color-scheme: dark)', 'print']) {
    window.matchMedia(query).addEventListener('change', redraw);
  }
  window.addEventListener('load', () => {
    document.body.dataset.requests = performance.getEntriesByType('resource').length;
  });
};
