/* Draws the report of a run. It follows page.js, in the same scope. */

// ---- 1 verdict

const objectiveKind = (objective) => objective.judged === false ? '' : objective.passed ? 'good' : 'bad';

const config = new Map(data.config);

const VERDICTS = {
  VALID: ['good', 'the load generator kept to its schedule'],
  SUSPECT: ['warn', 'the load generator may have distorted the results'],
  INVALID: ['bad', 'the load generator could not sustain the rate, so the latencies reflect the generator'
    + ' more than the target'],
  NONE: ['', 'nothing was measured'],
};

const counted = (count, what) => whole(count) + ' ' + what + (count === 1 ? '' : 's');

const unsuccessful = data.operations.reduce((total, operation) => total + operation.unfinished + operation.unsent
  + operation.failures.reduce((n, failure) => n + failure.response.count, 0), 0);

/** What went wrong with the target, the worst first. */
const findings = () => {
  const told = data.failover || {};
  const lost = told.lostWrites ? told.lostWrites.count : 0;
  const outageCount = outages.length + (told.failedInWarming > 0 ? 1 : 0);
  return [
    lost > 0 && counted(lost, 'acknowledged write') + ' lost',
    violationCount() > 0 && counted(violationCount(), 'consistency violation'),
    outageCount > 0 && counted(outageCount, 'outage'),
    unsuccessful > 0 && counted(unsuccessful, 'operation') + ' did not succeed', ...data.findings].filter(Boolean);
};

const status = data.verdict && data.verdict.status;
const [verdictKind, verdictMeaning] = VERDICTS[status] || ['', 'the run has no verdict'];
const cold = (data.warmup && Array.isArray(data.warmup.stillWarmingUp)) ? data.warmup.stillWarmingUp : [];

const result = () => {
  const found = findings();
  const succeeded = data.operations.reduce((total, operation) => total + operation.succeeded, 0);
  const kind = found.length > 0 || (data.verdict && data.verdict.exitCode > 0) ? 'bad' : succeeded > 0 && status ? 'good' : '';
  const section = el('section', 'card verdict ' + kind);
  const strip = el('div', 'strip', ...found.map((text, i) => badge('bad', text, i === 0)));
  if (found.length === 0) {
    strip.append(badge(kind === 'good' ? kind : '', counted(succeeded, 'operation') + ' succeeded', true));
  }
  if (!(violationCount() > 0)) {
    const isChecked = violationCount() === 0 && !data.consistency.isEmpty;
    strip.append(isChecked ? badge('good', 'no consistency violations') : badge('', 'consistency not checked'));
  }
  for (const objective of data.objectives) {
    const word = objective.judged === false ? 'not judged' : objective.passed ? 'met' : 'missed';
    strip.append(badge(objectiveKind(objective), objective.text + ' ' + word + (objective.measured ? ' (' + objective.measured + ')' : '')));
  }
  strip.append(badge(data.loop.closed ? 'warn' : '', data.loop.closed ? 'CLOSED LOOP' : 'open loop'),
    badge(verdictKind, data.timesHoldUpTo ? 'times hold up to p' + data.timesHoldUpTo : 'times: ' + (status || 'no verdict')));
  if (cold.length > 0) {
    strip.append(badge('warn', 'STILL WARMING UP'));
  }
  const exitCode = data.verdict && data.verdict.exitCode;
  if (exitCode !== undefined && exitCode !== null) {
    strip.append(badge(exitCode === 0 ? '' : 'bad', 'exit code ' + exitCode));
  }
  section.append(strip, ...data.remarks.map((text) => sentence(text)));
  for (const gap of data.notChecked.filter(Boolean)) {
    section.append(sentence('Not checked: ' + gap.what + ' (' + (gap.count ? whole(gap.count) + ': ' : '') + gap.why + ').'));
  }
  if (data.state === 'running') {
    section.append(sentence('The run was killed or is still running, so run.json has no summary.'
      + ' The figures come from the intervals in hist.hlog.'));
  } else if (data.state === 'interrupted') {
    section.append(sentence('The run was interrupted. The report covers the time until then.'));
  }
  if (data.loop.closed) {
    section.append(sentence('Closed loop: an operation starts only when the previous one has finished.'
      + ' While the target is slow, fewer operations are sent, so the latencies leave out the time that'
      + ' independent callers would have waited (coordinated omission).'));
  }
  if (data.problems.length > 0) {
    section.append(el('p', 'sentence', 'Some results could not be written:'), el('ul', 'reasons', ...data.problems.map((each) => el('li', '', typeof each === 'string' ? each : JSON.stringify(each)))));
  }
  section.append(leadingFigures());
  root.append(section);
};

const verdict = () => {
  const section = card('Verdict and options', el('div', 'strip', badge(verdictKind, status || 'NO VERDICT')),
    sentence(verdictMeaning.charAt(0).toUpperCase() + verdictMeaning.slice(1) + '.'));
  const reasons = (data.verdict && data.verdict.reasons) || [];
  if (reasons.length > 0) {
    section.append(el('ul', 'reasons', ...reasons.map((reason) => el('li', '', reason))));
  }
  // Runs of older releases have no remark that says it.
  if (cold.some((sign) => !data.remarks.some((remark) => remark.includes(sign)))) {
    section.append(sentence('The measurement began before everything was warm: ' + cold.join('; ') + '. Use a longer --warmup.'));
  }
  generator(section);
  if (data.config.length > 0) {
    section.append(el('p', 'configuration', ...data.config.map(([name, value]) => el('span', '', el('b', '', name + ' '), value))));
  }
  if (data.command) {
    section.append(command(data.command));
  }
};

/** Returns null if reads were not checked. */
const violationCount = () => {
  const reported = data.consistency ? data.consistency.violations : null;
  return data.violations.count > 0 ? Math.max(reported || 0, data.violations.count) : reported;
};

const leadingFigures = () => {
  const [p50, , p99] = timeCells(data.response).map((time) => el('span', '', time, data.response.count > 0 ? ' ms' : ''));
  const rate = data.operations.reduce((total, operation) => total + operation.ratePerSecond, 0);
  return el('dl', 'figures',
    tile('achieved per second', data.operations.length > 0 && Number.isFinite(rate) ? decimal(rate) : '-'),
    tile('p50', p50),
    tile('p99', p99),
    tile('errors', whole(unsuccessful), unsuccessful > 0 ? 'bad' : ''),
    tile('lost nodes', data.lostNodes ?? 'unknown', data.lostNodes > 0 ? 'bad' : ''));
};

const figures = () => {
  const load = data.load || {};
  const list = el('dl', 'figures');
  const add = (name, value, cls) => list.append(tile(name, value, cls));
  const sum = (name) => data.operations.reduce((total, operation) => total + operation[name], 0);
  const failed = data.operations.reduce((total, operation) => total + operation.failures.reduce((n, failure) => n + failure.response.count, 0), 0);
  if (typeof load.askedPerSecond === 'number' && !data.loop.closed) {
    add(data.steps.length > 1 ? 'requested per second at the end' : 'requested per second', decimal(load.askedPerSecond));
  }
  if (typeof load.offered === 'number') {
    add('due', whole(load.offered));
  }
  add('succeeded', whole(sum('succeeded')));
  add('failed', whole(failed), failed > 0 ? 'bad' : '');
  add('unfinished', whole(sum('unfinished')), sum('unfinished') > 0 ? 'bad' : '');
  add('never sent', whole(sum('unsent')), sum('unsent') > 0 ? 'bad' : '');
  const notSent = data.operations.flatMap((operation) => operation.failures).filter((failure) => failure.cause === 'not-sent');
  if (notSent.length > 0) {
    add('failed without being sent', whole(notSent.reduce((total, failure) => total + failure.response.count, 0)), 'bad');
  }
  if (typeof load.measuredNs === 'number') {
    add('measured', fixed(load.measuredNs / 1e9, 1) + ' s');
  }
  if (typeof data.keySkew?.hottestKeyShare === 'number') {
    const percent = 100 * data.keySkew.hottestKeyShare;
    add('hottest key', fixed(percent, percent < 1 ? 3 : 1) + '%');
    add('hottest 1% of keys', fixed(100 * data.keySkew.hottestPercentShare, 1) + '%');
  }
  return list;
};

const command = (text) => {
  const code = el('code', '', text);
  const button = el('button', '', 'Copy');
  button.type = 'button';
  button.addEventListener('click', () => {
    const select = () => {
      const range = document.createRange();
      range.selectNodeContents(code);
      const selection = window.getSelection();
      selection.removeAllRanges();
      selection.addRange(range);
      button.textContent = 'Selected';
    };
    if (navigator.clipboard) {
      navigator.clipboard.writeText(text).then(() => {
        button.textContent = 'Copied';
      }, select);
    } else {
      select();
    }
  });
  return el('div', 'command', code, button);
};

// ---- 2 summary

const summary = () => {
  const section = card('Summary', figures());
  if (data.operations.length === 0) {
    section.append(sentence('No operation was recorded.'));
    return;
  }
  const rows = [];
  for (const operation of data.operations) {
    rows.push({
      names: 2,
      cells: [operation.type, 'response', whole(operation.succeeded),
        operation.ratePerSecond === undefined ? '-' : fixed(operation.ratePerSecond, 1) + '/s', ...timeCells(operation.response)],
    });
    rows.push({names: 2, cls: 'second', cells: ['', 'service', '', '', ...timeCells(operation.service)]});
  }
  section.append(table([
    {name: 'operation', text: true}, {name: 'time', text: true}, {name: 'succeeded'}, {name: 'rate'},
    ...PERCENTILES.map((name) => ({name: name + ' ms'}))], rows));
  section.append(el('p', 'legend', 'Response time is measured from the intended start, service time from the'
    + ' actual send. Both include unfinished operations, with their elapsed time.'
    + ' The rate counts operations that succeeded before the load ended.'));
  section.append(el('p', 'legend', '~ unreliable: fewer than ten operations lie beyond this percentile.'
    + ' ≥ a lower bound: some operations did not finish.'));
  for (const operation of data.operations) {
    if (operation.absent > 0) {
      section.append(sentence(operation.type + ': ' + whole(operation.absent) + ' found no value.'));
    }
    if (operation.unfinished > 0) {
      section.append(sentence(operation.type + ' unfinished: ' + whole(operation.unfinished)
        + ' were still in flight when the run ended.'));
    }
    if (operation.unsent > 0) {
      section.append(sentence(operation.type + ' unsent: ' + whole(operation.unsent) + ' were due and never sent.'));
    }
  }
  failures(section);
};

const failures = (section) => {
  const rows = [];
  for (const operation of data.operations) {
    for (const failure of operation.failures) {
      const times = failure.response;
      rows.push({
        names: 2,
        cells: [operation.type, failure.cause, whole(times.count), ...[0, 2, 5].map((i) => timeCells(times)[i]), failure.example || ''],
      });
    }
  }
  section.append(el('h3', '', 'Failures by cause'));
  section.append(rows.length === 0 ? sentence('No measured operation failed.') : table([
    {name: 'operation', text: true}, {name: 'cause', text: true}, {name: 'count'}, {name: 'p50 ms'}, {name: 'p99 ms'}, {name: 'max ms'},
    {name: 'first error message', text: true, wrap: true}], rows));
};

const generator = (section) => {
  const load = data.load || {};
  const health = data.generator || {};
  const pairs = [];
  const has = (value) => typeof value === 'number';
  const percent = (share) => fixed(100 * share, 1) + '%';
  if (load.lateness && load.lateness.count > 0) {
    // A merged run has no lateness percentiles.
    const known = [['p50', load.lateness.p50Ns], ['p99', load.lateness.p99Ns], ['max', load.lateness.maxNs]].filter(([, ns]) => has(ns));
    pairs.push(['start lateness', known.map(([name, ns]) => name + ' ' + ms(ns)).join(', ') + ' ms']);
  }
  if (has(load.capFullNs)) {
    pairs.push(['in-flight cap full', 'for ' + fixed(load.capFullNs / 1e9, 1) + ' s']);
  }
  if (health.hiccups && health.hiccups.count > 0) {
    pairs.push(['hiccups', 'p99.9 ' + ms(health.hiccups.p999Ns) + ', max ' + ms(health.hiccups.maxNs) + ' ms']);
  }
  if (has(health.gcPauses)) {
    pairs.push(['garbage collection', whole(health.gcPauses) + (health.gcPauses === 1 ? ' pause' : ' pauses')
      + (health.gcPauses > 0 && has(health.gcLongestNs) ? ', the longest ' + ms(health.gcLongestNs) + ' ms' : '')]);
  }
  const shares = [['load generator', health.cpuShare], ['machine busy', health.busyShare], ['steal', health.stealShare]].filter(([, share]) => has(share));
  if (shares.length > 0) {
    pairs.push(['processors', shares.map(([name, share]) => name + ' ' + percent(share)).join(', ')]);
  }
  if (pairs.length > 0) {
    section.append(el('h3', '', 'Generator'), facts(pairs));
  }
};

const MAX_OUTAGES = 50;

const steps = () => {
  if (data.steps.length === 0) {
    return;
  }
  const time = (step, member) => typeof step.response[member] === 'number' ? ms(step.response[member]) : '-';
  card('Steps', table(['step', 'seconds', 'requested', 'due', 'achieved', 'unsuccessful', 'p50 ms', 'p99 ms', 'max ms'].map((name) => ({name})),
    data.steps.map((step) => ({
      names: 1,
      cells: [whole(step.step), fixed(step.fromNs / 1e9, 1) + ' to ' + fixed(step.toNs / 1e9, 1),
        (step.firstAskedPerSecond === step.lastAskedPerSecond ? '' : decimal(step.firstAskedPerSecond) + ' to ') + decimal(step.lastAskedPerSecond) + '/s',
        whole(step.due), typeof step.achievedPerSecond === 'number' ? decimal(step.achievedPerSecond) + '/s' : '-', whole(step.unsuccessful), ...['p50Ns', 'p99Ns', 'maxNs'].map((member) => time(step, member))],
    }))),
  el('p', 'legend', 'Response times are those of the operations that were due in a step. The achieved rate counts successes while it lasted.'));
};

const failover = () => {
  if (!data.failover) {
    return;
  }
  const section = card('Outages and lost writes');
  const seconds = (ns) => fixed(ns / 1e9, 2) + ' s';
  lostWrites(section, data.failover);
  const {failedInWarming, unanswered} = data.failover;
  if (failedInWarming > 0) {
    section.append(sentence(counted(failedInWarming, 'operation') + ' failed in the warming, before the load.'));
  }
  const overloads = data.failover.overloads || [];
  if (overloads.length > 0) {
    section.append(sentence('The cluster was overloaded from ' + seconds(overloads[0].beganNs) + ' on, and kept serving at its capacity. '
      + 'The client did not send ' + counted(overloads.reduce((sum, each) => sum + each.notSent, 0), 'operation') + '.'
      + ' Service times include the wait for its send window.'));
  }
  if (outages.length === 0) {
    if (overloads.length > 0) {
      section.append(sentence('There was no outage.'));
    } else if (unanswered > 0) {
      section.append(sentence('There may have been an outage: ' + counted(unanswered, 'operation') + ' never got an answer.'));
    } else if (!failedInWarming) {
      section.append(sentence(failedInWarming === undefined
        ? 'No measured operation failed. The run has no record of failures in its warm-up.' : 'There was no outage: no operation failed.'));
    }
  } else {
    const cells = (each) => [each.failed === 0 ? '-' : seconds(each.forNs), whole(each.failed)];
    section.append(el('h3', '', 'Outages'), table([
      {name: 'began at', text: true}, {name: 'writes failed for'}, {name: 'failed writes'}, {name: 'reads failed for'}, {name: 'failed reads'},
      {name: 'ended', text: true}],
    outages.slice(0, MAX_OUTAGES).map((outage) => ({
      names: 1,
      cells: [seconds(outage.beganNs) + (outage.inWarmup ? ', in the warm-up' : '') + (outage.shard ? ', ' + outage.shard : ''), ...cells(outage.writes), ...cells(outage.reads),
        outage.over ? 'yes' : 'not within the load'],
    }))));
    section.append(el('p', 'legend', 'From the send of the first failed operation to the end of the last. The charts shade these times.'
      + (outages.length > MAX_OUTAGES ? ' run.json has all ' + whole(outages.length) + ' outages.' : '')));
  }
  const commands = data.failover.commands || [];
  if (commands.length > 0) {
    section.append(el('h3', '', 'Commands'), facts(commands.map((each) => ['at ' + seconds(each.atNs), each.name + ' ' + (each.problem || 'succeeded')])));
  }
};

const lostWrites = (section, told) => {
  const lost = told.lostWrites;
  if (told.notCounted) {
    section.append(sentence('Lost writes were not counted, because ' + told.notCounted + '.'));
  }
  if (!lost) {
    return;
  }
  const figure = (name, count, isBad) => el('div', isBad && count > 0 ? 'bad' : '', el('dt', '', name), el('dd', '', whole(count)));
  section.append(el('dl', 'figures', figure('acknowledged writes lost', lost.count, true), figure('missing', lost.missing),
    figure('came back old', lost.old), ...(lost.counters > 0 ? [figure('counters went back', lost.counters)] : []), figure('keys read back', lost.keysReadBack)));
  section.append(el('p', 'legend', 'A lower bound: a lost write that is overwritten before anybody reads it leaves no trace.'));
  if (told.unread) {
    section.append(sentence('Not all keys were read back: ' + told.unread + '.'));
  }
};

const rivals = () => {
  if (data.clients) {
    card('Clients', facts(clientCells(data.clients).map((cell, i) => [CLIENT_COLUMNS[i], cell])),
      el('p', 'legend', 'The clients of a generator use the same keys. A conflict is a round on an atomic key that one lost to another.'
        + " A share is a client's part of its generator's successful operations."));
  }
};

const trace = () => {
  const told = data.trace;
  if (!told) {
    return;
  }
  const about = told.sampleOneIn > 1 ? 'about ' : '';
  card('Trace', sentence(whole(told.operations) + ' operations (' + told.format + ') on ' + about + whole(told.keys) + ' keys, of which '
    + about + whole(told.keysReadFirst) + ' are read before they are written. The counts are of all shards together.'),
  table([{name: 'in the trace', text: true}, {name: 'count'}, {name: 'replayed as', text: true}], (told.byName || []).map((each) => ({
    names: 1,
    cells: [each.name, whole(each.count), each.sentAs || badge('warn', 'not replayed: no counterpart')],
  }))),
  ...(told.notes || []).map((note) => el('p', 'legend', 'Note: ' + note + '.')));
};

// ---- 3 over time

const course = data.course;
const timeline = data.timeline;
const toMs = (values) => values.map((ns) => ns === null ? null : Math.max(1, ns) / 1e6);
const middles = (edges) => edges.from.map((from, i) => (from + edges.to[i]) / 2);
const span = (edges) => edges.from.length === 0 ? null : [edges.from[0], edges.to[edges.to.length - 1]];
const rangeText = (edges, i) => clock(edges.from[i]) + ' to ' + clock(edges.to[i]);

const detail = (event) => event.more.filter(([name]) => name === 'detail').map(([, value]) => value).join(' ');
const isPhase = (event) => event.event === 'phase' && detail(event) !== '';
const markers = data.events.map((event) => ({
  x: event.t,
  name: isPhase(event) || event.event === 'command' ? detail(event) : [event.event, event.node].filter(Boolean).join(' ') || 'event',
}));

/** The end of the warm-up, if known. Operations that finish before it are not recorded. */
const loadStart = () => {
  const event = data.events.find((each) => isPhase(each) && detail(each) === 'load');
  return event === undefined ? -Infinity : event.t;
};

/** The x range that all time charts share: from the first interval or row to the last. */
const wholeTime = () => {
  const range = extent([course.from, course.to, timeline.elapsed]);
  return range && range[0] < range[1] ? range : range && [range[0] - 0.5, range[0] + 0.5];
};

const overTime = () => {
  const section = card('Over time');
  if (course.from.length === 0 && timeline.elapsed.length === 0) {
    section.append(sentence('There is nothing to draw: hist.hlog records no finished operation.'));
    return;
  }
  section.append(sentence('Time is in seconds since the start of the run, including the warm-up.'
    + ' An operation counts in the second in which it finished. Drag to zoom in; double-click to reset.'));
  const grid = el('div', 'charts');
  section.append(grid);
  if (course.from.length > 0) {
    grid.append(throughput());
  }
  for (const line of course.response) {
    grid.append(responseChart(line));
  }
  if (course.from.length > 0 && course.response.length === 0) {
    section.append(sentence('No operation succeeded, so there are no response times to draw.'));
  }
  timelineCharts(grid);
  if (grid.children.length % 2 === 1) {
    grid.firstChild.classList.add('wide');
  }
  eventTable(section);
};

/** A rate over a shorter time would be noise. */
const MIN_SECONDS = 0.2;

/** The offered rate is known per second only if the run has a timeline. */
const throughput = () => {
  const x = middles(course);
  const start = loadStart();
  const seconds = course.from.map((from, i) => course.to[i] - Math.max(from, start));
  const perSecond = (counts) => counts.map((count, i) => seconds[i] < MIN_SECONDS ? null : count / seconds[i]);
  const failed = course.succeeded.map((_, i) => course.failed.reduce((sum, cause) => sum + cause.counts[i], 0));
  const offered = offeredPerSecond(x);
  const series = [];
  if (offered) {
    series.push({name: offered.name, colour: 'muted', dash: [6, 4], width: 1.5, points: false, values: offered.values, format: decimal});
  }
  series.push({name: 'succeeded', colour: 'blue', values: perSecond(course.succeeded), format: decimal});
  series.push({name: 'failed', colour: 'red', fill: true, values: perSecond(failed), format: decimal});
  return chart({
    title: 'Throughput',
    unit: 'operations per second',
    label: 'Operations per second that were offered, succeeded and failed.',
    x, range: wholeTime(), series, sync: 'time', markers, namesMarkers: true, xLabel: 'seconds',
    at: (i) => rangeText(course, i),
    columns: [{name: 'from'}, {name: 'to'}, ...series.map((s) => ({name: s.name + '/s'})), ...course.failed.map((cause) => ({name: cause.cause}))],
    rows: x.map((_, i) => [clock(course.from[i]), clock(course.to[i]),
      ...series.map((s) => s.values[i] === null || s.values[i] === undefined ? '-' : decimal(s.values[i])),
      ...course.failed.map((cause) => whole(cause.counts[i]))]),
  });
};

const offeredPerSecond = (x) => {
  const counts = timeline.columns.offered;
  if (counts && counts.some((count) => count !== null)) {
    const at = timeline.elapsed;
    const rates = counts.map((count, i) => {
      const length = i === 0 ? at[i] : at[i] - at[i - 1];
      return count === null || length <= 0 ? null : count / length;
    });
    // Rows of the timeline and intervals of the log end at the same moments, or nearly so.
    return {name: 'offered', values: x.map((middle) => {
      const i = at.findIndex((end) => end >= middle);
      return i < 0 ? null : rates[i];
    })};
  }
  const asked = data.load && data.load.askedPerSecond;
  return typeof asked === 'number' && !data.loop.closed ? {name: 'requested', values: x.map(() => asked)} : null;
};

const responseChart = (line) => {
  const x = middles(course);
  const tint = typeColour(line.type);
  const format = (value) => ms(value * 1e6);
  const series = [
    {name: 'max', colour: tint, dash: [2, 3], width: 1.25, values: toMs(line.max), format},
    {name: 'p99', colour: tint, dash: [7, 4], width: 1.75, values: toMs(line.p99), format},
    {name: 'p50', colour: tint, width: 2.25, values: toMs(line.p50), format},
  ];
  return chart({
    title: line.type + ': response time',
    unit: 'logarithmic',
    label: 'Median, 99th percentile and maximum of the response time of ' + line.type + ' in each second.',
    x, range: wholeTime(), series, log: true, sync: 'time', markers, xLabel: 'seconds',
    at: (i) => rangeText(course, i) + ', ms',
    columns: [{name: 'from'}, {name: 'to'}, {name: 'p50 ms'}, {name: 'p99 ms'}, {name: 'max ms'}],
    rows: x.map((_, i) => [clock(course.from[i]), clock(course.to[i]), ...['p50', 'p99', 'max'].map((name) => line[name][i] === null ? '-' : ms(line[name][i]))]),
  });
};

const LOAD_STATE = ['in_flight', 'queue'];
const UNITS = {ms: 'milliseconds', us: 'microseconds', share: 'share of the processors', pct: '%'};
const LINE_COLOURS = ['blue', 'orange', 'green', 'purple', 'sky', 'red'];
const DASHES = [undefined, [7, 4], [2, 3]];

const timelineCharts = (grid) => {
  const names = Object.keys(timeline.columns).filter((name) => timeline.columns[name].some((value) => value !== null));
  const state = names.filter((name) => LOAD_STATE.includes(name));
  if (state.length > 0) {
    grid.append(timelineChart('In flight and queue', 'operations', state));
  }
  const groups = new Map();
  for (const name of names) {
    if (/^(hiccup|gc|cpu|steal|lateness)/.test(name)) {
      const unit = (/_(ms|us|pct|share)$/.exec(name) || [null, ''])[1];
      groups.set(unit, (groups.get(unit) || []).concat(name));
    }
  }
  for (const [unit, group] of groups) {
    grid.append(timelineChart('Generator', UNITS[unit] || '', group));
  }
};

const timelineChart = (title, unit, names) => {
  const at = timeline.elapsed;
  const series = names.map((name, i) => ({
    name: name.replaceAll('_', ' ').replace(/ (ms|us|pct|share)$/, ''),
    colour: LINE_COLOURS[i % LINE_COLOURS.length],
    dash: DASHES[Math.floor(i / LINE_COLOURS.length) % DASHES.length],
    values: timeline.columns[name],
    format: decimal,
  }));
  return chart({
    title, unit,
    label: title + ' second by second: ' + names.join(', ') + '.',
    x: at, range: wholeTime(), series, sync: 'time', markers, xLabel: 'seconds',
    at: (i) => clock(at[i]) + (timeline.phase[i] ? ', ' + timeline.phase[i] : ''),
    columns: [{name: 'at'}, {name: 'phase', text: true}, ...names.map((name) => ({name}))],
    rows: at.map((elapsed, i) => [clock(elapsed), timeline.phase[i], ...names.map((name) => {
      const value = timeline.columns[name][i];
      return value === null ? '-' : decimal(value);
    })]),
  });
};

const eventTable = (section) => {
  if (data.events.length === 0) {
    return;
  }
  section.append(el('h3', '', 'Events'), table(
    [{name: 'at'}, {name: 'event', text: true}, {name: 'node', text: true}, {name: '', text: true, wrap: true}],
    data.events.map((event) => ({
      names: 1,
      cells: [clock(event.t), event.event || '', event.node || '', event.more.map(([name, value]) => name === 'detail' ? value : name + ' ' + value).join(', ')],
    })), 'compact'));
};

// ---- 4 percentiles

const percentiles = () => {
  const section = card('Percentiles');
  const curves = data.curves;
  if (curves.series.length === 0) {
    section.append(sentence('No operation succeeded, so there is no curve to draw.'));
    return;
  }
  section.append(sentence('Each point shows the latency within which that share of operations finished.'
    + ' Grey parts are unreliable: fewer than ten operations lie beyond them.'));
  const format = (value) => ms(value * 1e6);
  const series = [];
  const tails = [];
  curves.series.forEach((curve) => {
    const values = toMs(curve.ns);
    const limit = Math.max(1, curve.count / 10);
    const dash = curve.kind === 'service' ? [7, 4] : undefined;
    const index = series.length;
    series.push({
      name: curve.type + ' ' + curve.kind,
      colour: typeColour(curve.type), dash, width: curve.kind === 'service' ? 1.75 : 2.25, format,
      values: values.map((value, i) => curves.x[i] <= limit ? value : null),
      with: [index],
    });
    tails.push({
      name: curve.type + ' ' + curve.kind + ' tail', colour: 'faint', dash, width: 1.75, format, inLegend: false,
      values: values.map((value, i) => curves.x[i] >= limit ? value : null),
    });
  });
  series.forEach((each, i) => {
    each.with = [series.length + i];
  });
  const lastX = curves.x[curves.x.length - 1];
  const places = data.objectives.filter((objective) => objective.place).map((objective) => ({
    x: objective.place.x, y: objective.place.ns / 1e6, name: objective.text, state: objectiveKind(objective),
  }));
  const end = Math.max(lastX, ...places.map((place) => place.x), 10);
  const rows = curves.x.map((x, i) => [percentileText(x), ...curves.series.map((curve) => curve.ns[i] === null ? '-' : ms(curve.ns[i]))]);
  section.append(el('div', 'charts one', chart({
    title: 'Latency by percentile',
    unit: 'both axes logarithmic',
    label: 'Curve of response and service times over percentiles for each type of operation.',
    x: curves.x, range: [1, end * 1.15], series: series.concat(tails), log: true, percentiles: true, height: 340,
    places: places.length > 0 ? places : null, xLabel: 'percentile',
    at: (i) => percentileText(curves.x[i]) + ', ms',
    columns: [{name: 'percentile'}, ...curves.series.map((curve) => ({name: curve.type + ' ' + curve.kind + ' ms'}))],
    rows,
  })));
  if (places.length > 0) {
    section.append(el('p', 'legend', 'Diamonds mark objectives; a filled one was missed.'));
  }
};

// ---- 5 nodes

const MAX_NODE_CHARTS = 12;

const nodes = () => {
  const section = card('Nodes');
  const byNode = data.nodes;
  if (byNode.rows.length === 0 && byNode.quorums.length === 0) {
    section.append(sentence('This run has no per-node latencies.'));
    return;
  }
  section.append(sentence('Service times of the individual replies, measured at the client.'
    + (byNode.quorums.length > 0
      ? ' Quorum: the time until the deciding reply. Straggler: the time from then until the last reply.'
      : '')));
  if (byNode.redirects > 0) {
    section.append(sentence('Redirects to another node: ' + whole(byNode.redirects) + '. They count in the times of operations, not in those of nodes.'));
  }
  const names = [...new Set(byNode.course.series.map((line) => line.node))];
  if (names.length > MAX_NODE_CHARTS) {
    section.append(sentence('Charts show the first ' + MAX_NODE_CHARTS + ' of ' + names.length
      + ' nodes; the table lists all of them.'));
  }
  const grid = el('div', 'charts small');
  section.append(grid);
  const all = byNode.course.series.flatMap((line) => [toMs(line.p50), toMs(line.p99)]);
  const yRange = extent(all);
  if (yRange !== null) {
    names.slice(0, MAX_NODE_CHARTS).forEach((name) => grid.append(nodeChart(name, yRange)));
  }
  nodeTable(section);
};

const nodeChart = (node, yRange) => {
  const lines = data.nodes.course.series.filter((line) => line.node === node);
  const edges = data.nodes.course;
  const x = middles(edges);
  const format = (value) => ms(value * 1e6);
  const series = lines.flatMap((line) => [
    {name: line.type + ' p99', colour: typeColour(line.type), dash: [7, 4], width: 1.5, values: toMs(line.p99), format},
    {name: line.type + ' p50', colour: typeColour(line.type), width: 2, values: toMs(line.p50), format},
  ]);
  return chart({
    title: nodeName(node),
    unit: 'logarithmic, same scale for all nodes',
    label: 'Median and 99th percentile of the service time of node ' + node + '.',
    x, range: wholeTime() || span(edges), series, log: true, yRange, height: 190, sync: 'time', markers, xLabel: 'seconds',
    at: (i) => rangeText(edges, i) + ', ms',
    columns: [{name: 'from'}, {name: 'to'}, ...lines.flatMap((line) => [{name: line.type + ' p50 ms'}, {name: line.type + ' p99 ms'}])],
    rows: x.map((_, i) => [clock(edges.from[i]), clock(edges.to[i]),
      ...lines.flatMap((line) => [line.p50[i], line.p99[i]]).map((ns) => ns === null ? '-' : ms(ns))]),
  });
};

const nodeTable = (section) => {
  const byNode = data.nodes;
  const row = (name, what, each) => ({
    names: 2,
    cells: [name, what, whole(each.times.count), ...[0, 2, 5].map((i) => timeCells(each.times)[i])],
  });
  section.append(table([
    {name: 'node', text: true}, {name: 'request', text: true}, {name: 'replies'}, {name: 'p50 ms'}, {name: 'p99 ms'}, {name: 'max ms'}],
  byNode.rows.map((each) => row(nodeName(each.node), each.type, each)).concat(byNode.quorums.map((each) => row(each.kind, each.type, each)))));
  if (byNode.facts.length > 0) {
    const count = (value) => value === undefined ? '-' : whole(value);
    const percent = (value) => value === undefined ? '-' : fixed(100 * value, 1) + '%';
    const ofQuorums = (cells) => byNode.facts.some((node) => node.repairs !== undefined) ? cells : [];
    section.append(el('h3', '', 'Counters per node'), table([
      {name: 'node', text: true}, {name: 'replies'}, {name: 'failures'}, {name: 'timeouts'},
      ...ofQuorums([{name: 'late replies'}, {name: 'repairs'}, {name: 'slowest in quorum'}, {name: 'last to reply'}]), {name: 'not connected'}],
    byNode.facts.map((node) => ({
      names: 1,
      cells: [node.name, count(node.replies), count(node.failures), count(node.timeouts),
        ...ofQuorums([count(node.lateReplies), count(node.repairs), percent(node.shareSlowestInQuorum), percent(node.shareLast)]),
        node.downNs === undefined ? '-' : node.downNs === 0 ? 'never' : fixed(node.downNs / 1e9, 1) + ' s, ' + count(node.outageCount) + '×'],
    }))));
  }
};

/** Recovers a node's name from a histogram tag, which has underscores for characters that tags cannot contain. */
const nodeName = (inTag) => {
  const fitting = data.nodes.facts.filter((node) => node.name.replaceAll(/[^A-Za-z0-9._-]/g, '_') === inTag);
  return fitting.length === 1 ? fitting[0].name : inTag;
};

// ---- 6 consistency, environment, files

const consistencyCard = () => {
  const count = violationCount();
  if (count === null) {
    return;
  }
  const section = card('Consistency');
  if (count === 0) {
    section.append(sentence('No read violated the consistency guarantee.'));
  }
  if (data.consistency) {
    section.append(facts(data.consistency.facts));
  }
  if (data.violations.count > 0) {
    violations(section);
  }
};

const violations = (section) => {
  const shown = data.violations.shown;
  section.append(sentence(whole(data.violations.count) + ' in violations.jsonl'
    + (shown.length < data.violations.count ? '; the first ' + shown.length + ' of them:' : '.')));
  const names = [...new Set(shown.flatMap((pairs) => pairs.map(([name]) => name)))];
  section.append(table(names.map((name) => ({name, text: true})), shown.map((pairs) => {
    const values = new Map(pairs);
    return {cells: names.map((name) => values.has(name) ? values.get(name) : '')};
  }), 'compact'));
};

const environment = () => {
  const section = card('Environment');
  const columns = el('div', 'columns');
  const times = [];
  for (const [name, key] of [['started', 'startedAt'], ['ended', 'endedAt'], ['state', 'state'], ['version', 'version'], ['schema', 'schema'], ['folder', 'folder']]) {
    if (data[key] !== undefined) {
      times.push([name, data[key]]);
    }
  }
  columns.append(el('div', '', el('h3', '', 'Run'), facts(times)));
  if (data.target.length > 0) {
    columns.append(el('div', '', el('h3', '', 'Target'), facts(data.target)));
  }
  columns.append(el('div', '', el('h3', '', 'Machine'), data.environment.length > 0 ? facts(data.environment) : sentence('Not recorded.')));
  if (data.client.length > 0) {
    columns.append(el('div', '', el('h3', '', 'Client counters'), facts(data.client)));
  }
  columns.append(el('div', '', el('h3', '', 'Files'), table(
    [{name: 'file', text: true}, {name: 'size'}].concat(data.files.some((file) => file.sha256) ? [{name: 'SHA-256', text: true, wrap: true}] : []),
    data.files.map((file) => ({
      names: 1,
      cells: [file.name + (file.files === undefined ? '' : ' (' + whole(file.files) + ' files)'), bytes(file.bytes)]
        .concat(data.files.some((each) => each.sha256) ? [file.sha256 || ''] : []),
    })))));
  section.append(columns);
};

const head = () => {
  root.append(el('header', '', el('h1', '', data.title),
    el('p', 'subtitle', [data.startedAt && data.startedAt.replace('T', ' ').replace(/\.\d+Z$/, 'Z'), data.version && 'quorate ' + data.version,
      config.get('target') && 'target ' + config.get('target'), config.get('seed') && 'seed ' + config.get('seed')].filter(Boolean).join(' · '))));
};

head();
result();
failover();
summary();
steps();
rivals();
trace();
overTime();
percentiles();
nodes();
consistencyCard();
verdict();
environment();
finish();
