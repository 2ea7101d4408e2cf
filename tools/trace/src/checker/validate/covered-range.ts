import type { CoveredRange } from '@synod/conformance';
import { counted, thousands } from '@synod/tla/internal';

/** Formats the slot range covered by the traces of one membership configuration, and what the validation had to assume. */
export function coveredRangeText(covered: CoveredRange): string {
  const {
    configuration,
    members,
    slots,
    trusted,
    checked,
    records = [],
    assumedEvents,
    omitted,
    gaps,
  } = covered;
  const range = slots === undefined ? 'no slot' : `slots ${thousands(slots.from)} to ${thousands(slots.to)}`;
  const checkpoints = trusted.map(
    ({ member, file, time, ballot, slot, afterCrash }) =>
      `the state of ${member} at ${time}, after slot ${thousands(slot)} in ballot ${ballot} (${file})${afterCrash === true ? ': a crash lost the last events before it' : ''}`,
  );
  const assumed = `${counted(assumedEvents, 'event')}, to the extent that they depend on unrecorded steps`;
  const counts = [
    counted(checked.reads, 'read'),
    counted(checked.resultDigests, 'result digest'),
    counted(checked.stateDigests, 'state digest'),
    counted(checked.snapshotInstalls, 'snapshot installation'),
  ];
  const recordCounts = records.flatMap(({ unit, examined }) => (examined > 0 ? counted(examined, unit) : []));
  const skippedCounts = records.flatMap(({ unit, skipped }) => (skipped > 0 ? counted(skipped, unit) : []));
  const rows = [
    ['covered', range],
    ...(omitted === undefined ? [] : [['omitted', omittedText(omitted)]]),
    ['checked', counts.join(', ')],
    ...(recordCounts.length > 0 ? [['checked', recordCounts.join(', ')]] : []),
    ...(skippedCounts.length > 0
      ? [['skipped', `${skippedCounts.join(', ')}, which the files cannot decide`]]
      : []),
    ...[...checkpoints, ...(assumedEvents > 0 ? [assumed] : [])].map((text) => ['trusted', text]),
    ...gaps.map((text) => ['gap', text]),
  ];
  const lines = rows.map(([label = '', text]) => `  ${label.padEnd(7)}  ${text}`);
  return [`configuration ${configuration} (${members.join(', ')})`, ...lines].join('\n');
}

function omittedText({ events, members }: NonNullable<CoveredRange['omitted']>): string {
  return `${counted(events, 'later event')} left out, because the files of ${members.join(', ')} end earlier`;
}
