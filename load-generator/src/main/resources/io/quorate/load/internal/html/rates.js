/* Draws latency against rate, or throughput against concurrency, for sweeps and searches. It follows page.js, in the same scope. */

const COLOURS = ['blue', 'orange', 'green', 'purple', 'sky'];
const LINES = [{name: 'p50', member: 'p50Ns', dash: [6, 4]}, {name: 'p99', member: 'p99Ns', width: 3}, {name: 'p99.9', member: 'p999Ns', dash: [2, 3]}];
const isAlone = data.sweeps.length === 1;
const isClosed = data.sweeps[0].closed;
const perSecond = (rate) => typeof rate !== 'number' ? '-' : (rate < 100 ? decimal(rate) : whole(rate)) + '/s';
const timeOf = (load, member) => typeof load[member] === 'number' ? ms(load[member]) : load.due > 0 ? 'unanswered' : '-';

const clientsOf = (load) => load.clients ? load.clients.count : 1;
const clientCounts = (sweep) => [...new Set(sweep.loads.map(clientsOf))];
const allLoads = data.sweeps.flatMap((sweep) => sweep.loads);

/** Where only the number of clients varies, that is the axis. Otherwise each number has a curve of its own. */
const isByClients = data.sweeps.some((sweep) => clientCounts(sweep).length > 1)
  && new Set(allLoads.map((load) => isClosed ? load.inFlight : load.ratePerSecond)).size === 1;
const curves = data.sweeps.flatMap((sweep) => isByClients || clientCounts(sweep).length < 2 ? [sweep] : clientCounts(sweep).map((count, i, counts) => ({
  ...sweep, name: (isAlone ? '' : sweep.name + ', ') + count + (count === 1 ? ' client' : ' clients'),
  state: i === counts.length - 1 ? sweep.state : 'finished', loads: sweep.loads.filter((load) => clientsOf(load) === count),
})));
const isOneCurve = curves.length === 1;

/** A search counts only a rate that it has confirmed, and a sweep no load that was interrupted. 0 if there is none. */
const highestPassing = (sweep) => sweep.kind === 'search' ? sweep.maximumPerSecond || 0
  : Math.max(0, ...sweep.loads.slice(0, sweep.state === 'interrupted' ? -1 : undefined)
    .filter((load) => load.verdict === 'pass').map((load) => load.ratePerSecond));

/** Of several loads at one rate, the slowest of those that decide. An invalid load shows only the generator. */
const loadAt = (sweep, rate) => {
  const loads = sweep.loads.filter((load) => load.ratePerSecond === rate && load.verdict !== 'invalid');
  const confirming = loads.filter((load) => load.kind === 'confirm');
  const p99 = (load) => load.p99Ns ?? Number.MAX_VALUE;
  return (confirming.length > 0 ? confirming : loads).sort((one, other) => p99(other) - p99(one))[0];
};

/** Most remarks come again with every load, and would push the charts off the screen. Older releases saved no kinds. */
const remarksOf = (sweep) => {
  const all = sweep.typedRemarks || (sweep.remarks || []).map((text) => ({kind: text, text}));
  return [...new Set(all.map((remark) => remark.kind))].flatMap((kind) => {
    const [first, ...others] = all.filter((remark) => remark.kind === kind).map((remark) => sentence(remark.text));
    return others.length === 0 ? [first] : [first, folded(others.length + ' more of this kind', el('div', '', ...others))];
  });
};

const result = (sweep) => {
  const best = highestPassing(sweep);
  const isClean = !sweep.findings?.length;
  const strip = el('div', 'strip',
    badge(!best ? 'bad' : isClean ? 'good' : 'warn', (isAlone ? '' : sweep.name + ': ') + (best ? (isClosed ? 'highest throughput ' : 'highest passing rate ') + perSecond(best) : 'no passing rate'), true),
    ...(sweep.loads.some((load) => load.timesHoldUpTo < 100) ? [badge('warn', 'some times may include stalls of the generator')] : []),
    ...(sweep.findings || []).map((text) => badge('warn', text)), badge(sweep.exitCode === 0 ? '' : 'bad', 'exit code ' + sweep.exitCode));
  root.append(el('section', 'card verdict ' + (!best || sweep.exitCode === 4 ? 'bad' : sweep.exitCode === 0 && isClean ? 'good' : 'warn'), strip,
    sentence('A ' + sweep.kind + ' of ' + new Map(sweep.config).get('target') + (sweep.reason ? ': ' + sweep.reason : '')
      + '.'),
    ...remarksOf(sweep),
    ...(sweep.notChecked || [{what: 'values', why: 'an older release made this'}]).map((gap) => sentence('Not checked: ' + gap.what + ' (' + gap.why + ').'))));
};

/** Sweeps of different workloads say little side by side. */
const differences = () => {
  const configs = data.sweeps.map((sweep) => new Map(sweep.config));
  const names = ['mix', 'keys', 'key-dist', 'key-size', 'value-size', 'slo', 'clients']
    .filter((name) => new Set(configs.map((config) => config.get(name) ?? (name === 'clients' ? '1' : undefined))).size > 1);
  return names.length === 0 ? null : badge('warn', 'these differ in --' + names.join(', --'));
};

const latency = () => {
  const section = card('Latency against rate', differences());
  const rates = [...new Set(curves.flatMap((sweep) => sweep.loads.map((load) => load.ratePerSecond)))].sort((one, other) => one - other);
  const format = (value) => ms(value * 1e6);
  // The two ends carry only the objectives. The chart joins a line over undefined, and breaks it at null.
  const x = [rates[0] / 1.2, ...rates, rates[rates.length - 1] * 1.2];
  const times = curves.flatMap((sweep, i) => LINES.slice(0, isOneCurve ? 3 : 2).map((line) => ({
    ...line, format, colour: COLOURS[i % COLOURS.length], name: (isOneCurve ? '' : sweep.name + ' ') + line.name,
    values: x.map((rate) => loadAt(sweep, rate)).map((load) => load && (load[line.member] > 0 ? load[line.member] / 1e6 : null)),
  })));
  if (extent(times.map((series) => series.values)) === null) {
    section.append(sentence('No load has valid response times.'));
    return;
  }
  const objectives = Object.entries(data.limitsNs).map(([text, ns]) =>
    ({name: 'objective ' + text, format, colour: 'red', width: 1.5, points: false, values: x.map(() => ns / 1e6)}));
  const failed = curves.flatMap((sweep) => rates.map((rate) => loadAt(sweep, rate))).filter((load) => load && load.verdict === 'fail' && load.p99Ns > 0);
  section.append(el('div', 'charts one', chart({
    title: 'Response time', unit: 'of all operations that were due', label: 'Response time by the requested rate.',
    xLabel: 'requested operations per second', x, range: [x[0], x[x.length - 1]], rates: true, log: true, height: 380,
    series: times.concat(objectives),
    markers: curves.filter(highestPassing).map((sweep) =>
      ({x: highestPassing(sweep), name: (isOneCurve ? 'highest passing rate' : sweep.name) + ': ' + perSecond(highestPassing(sweep))}))
      .sort((one, other) => one.x - other.x),
    namesMarkers: true,
    places: failed.map((load) => ({x: load.ratePerSecond, y: load.p99Ns / 1e6, state: 'bad', name: ''})),
    at: (i) => perSecond(x[i]),
    columns: [{name: 'rate'}, ...times.map((series) => ({name: series.name + ' ms'}))],
    rows: rates.map((rate, i) => [perSecond(rate), ...times.map((series) => series.values[i + 1] ? format(series.values[i + 1]) : '-')]),
  })), el('p', 'legend', 'A diamond marks a load that failed. A line ends where too many operations got no answer. Invalid loads are left out.'));
};

/** The curve leaves the diagonal where the target stops keeping up. */
const throughput = () => {
  const rates = [...new Set(allLoads.map((load) => load.ratePerSecond))].sort((one, other) => one - other);
  const achieved = curves.map((sweep, i) => ({
    name: isOneCurve ? 'achieved' : sweep.name, colour: COLOURS[i % COLOURS.length], width: 3, format: perSecond,
    values: rates.map((rate) => loadAt(sweep, rate)?.achievedPerSecond),
  }));
  if (achieved.every((series) => series.values.every((value) => value === undefined))) {
    return;
  }
  card('Achieved against offered rate').append(el('div', 'charts one', chart({
    title: 'Throughput', unit: 'operations per second', label: 'Successful operations per second by the offered rate.',
    xLabel: 'offered operations per second', x: rates, range: [rates[0] / 1.2, rates[rates.length - 1] * 1.2], rates: true, height: 320, markers: [],
    series: [{name: 'offered', colour: 'muted', dash: [6, 4], width: 1.5, points: false, format: perSecond, values: rates}, ...achieved],
    at: (i) => perSecond(rates[i]),
    columns: [{name: 'offered'}, ...achieved.map(({name}) => ({name}))],
    rows: rates.map((rate, i) => [perSecond(rate), ...achieved.map((series) => series.values[i] === undefined ? '-' : perSecond(series.values[i]))]),
  })), el('p', 'legend', 'Where a curve falls below the dashed line, the target does not keep up. Invalid loads are left out.'));
};

const concurrency = () => {
  const countOf = isByClients ? clientsOf : (load) => load.inFlight;
  const [axis, counted] = isByClients ? ['clients', 'clients'] : ['operations in flight', 'in flight'];
  const counts = [...new Set(curves.flatMap((sweep) => sweep.loads.map(countOf)))].sort((one, other) => one - other);
  const valuesOf = (sweep, read) => counts.map((count) => sweep.loads.find((load) => countOf(load) === count && (isClosed || load.verdict !== 'invalid'))).map((load) => load && (read(load) || null));
  const against = (title, unit, log, series) => extent(series.map((one) => one.values)) === null ? sentence(title + ': no operation succeeded.') : chart({
    title, unit, log, series, label: title + ' by the number of ' + axis + '.', xLabel: axis,
    x: counts, range: [counts[0] / 1.2, counts[counts.length - 1] * 1.2], rates: true, height: 320, markers: [], at: (i) => whole(counts[i]) + ' ' + counted,
    columns: [{name: counted}, ...series.map(({name}) => ({name}))],
    rows: counts.map((count, i) => [whole(count), ...series.map((one) => one.values[i] ? one.format(one.values[i]) : '-')]),
  });
  card('Throughput against ' + (isByClients ? 'clients' : 'concurrency'), differences()).append(el('div', 'charts',
    against('Throughput', 'operations per second', false, curves.map((sweep, i) =>
      ({name: isOneCurve ? 'succeeded' : sweep.name, colour: COLOURS[i % COLOURS.length], width: 3, format: perSecond, values: valuesOf(sweep, (load) => load.achievedPerSecond)}))),
    against(isClosed ? 'Service time' : 'Response time', isClosed ? 'from the send' : 'of all operations that were due', true, curves.flatMap((sweep, i) => LINES.slice(0, 2).map((line) => ({
      ...line, colour: COLOURS[i % COLOURS.length], name: (isOneCurve ? '' : sweep.name + ' ') + line.name, format: (value) => ms(value * 1e6),
      values: valuesOf(sweep, (load) => load[line.member] / 1e6),
    }))))),
  el('p', 'legend', !isClosed ? 'Invalid loads are left out.'
    : 'These are service times. A closed loop sends less while its target stalls, so they hide what independent users would see.'));
};

const verdictOf = (load) => {
  const missed = load.objectives.filter((objective) => !objective.passed).map((objective) => objective.text);
  const why = load.reason || (load.early === 'queue' ? 'too much queued' : missed.join(', ') || 'errors');
  return load.verdict === 'pass' ? 'pass' : el('span', 'mark', load.verdict + ': ' + why);
};

const holdsUpTo = (percentile) => percentile === undefined ? 'unknown' : percentile === 100 ? 'all' : percentile === 0 ? 'none' : 'up to p' + percentile;

const loads = (sweep) => card(isAlone ? 'Loads' : 'Loads of ' + sweep.name,
  table([...[isClosed ? 'in flight' : 'rate', 'achieved', 'seconds', 'p50 ms', 'p99 ms', 'p99.9 ms', 'errors',
    ...(sweep.loads.some((load) => load.clients) ? CLIENT_COLUMNS : []), 'times hold'].map((name) => ({name})), {name: 'verdict', text: true, wrap: true}],
    sweep.loads.map((load) => ({
      names: 1,
      cells: [isClosed ? whole(load.inFlight) : perSecond(load.ratePerSecond), perSecond(load.achievedPerSecond), decimal(load.seconds), ...LINES.map((line) => timeOf(load, line.member)),
        whole(load.unanswered), ...(load.clients ? clientCells(load.clients) : []), holdsUpTo(load.timesHoldUpTo), verdictOf(load)],
    }))),
  folded('Options', facts(sweep.config)));

root.append(el('header', '', el('h1', '', data.title)));
data.sweeps.forEach(result);
if (isClosed || isByClients) {
  concurrency();
} else {
  latency();
  throughput();
}
data.sweeps.forEach(loads);
finish();
