import type { StoredLog } from '@synod/log/internal';
import type { LedgerRecord } from '@synod/roles';
import type { StoredEntry } from '@synod/roles/internal';
import type { inspectLedger } from '@synod/runtime/internal';
import { counted, thousands } from '@synod/tla/internal';

/** Longer values are truncated. */
const maxValueLength = 60;

/** Formats the write-ahead log ("ledger") of a single-decree Paxos node: its owner, and each Paxos instance's records, numbered in file order. */
export function ledgerText({
  file,
  length,
  reading: contents,
}: Awaited<ReturnType<typeof inspectLedger>>): string {
  const { head: header, entries, end, rest: tail, at: offset } = contents;
  const owner =
    header === undefined
      ? file
      : `${file}: node ${formatName(header.node)} of cluster ${formatName(header.cluster)}${header.configuration === undefined ? '' : ` (configuration ${formatName(header.configuration)})`}`;
  const lines = [`${owner}, ${counted(entries.length, 'record')}, ${counted(length, 'byte')}`];
  for (const [instance, numbered] of groupByInstance(entries)) {
    lines.push('', instance === undefined ? 'no instance' : `instance ${formatName(instance)}`);
    const width = `${entries.length}`.length;
    for (const [index, record] of numbered) {
      lines.push(`  ${`${index + 1}`.padStart(width)}  ${formatWalRecord(record)}`);
    }
  }
  if (tail === 'torn' && header !== undefined) {
    const tornTail =
      end > offset
        ? `the last record lacks its trailing newline at byte ${offset}, but is valid`
        : `torn write at byte ${offset} (${counted(length - offset, 'byte')}): the record was never acknowledged and will be truncated`;
    lines.push('', tornTail);
  }
  if (tail === 'damaged') lines.push('', `corrupt at byte ${offset}: ${contents.reason ?? ''}`);
  return lines.join('\n');
}

type NumberedRecord = readonly [index: number, record: LedgerRecord];

function groupByInstance(
  entries: readonly StoredEntry[],
): ReadonlyMap<string | undefined, readonly NumberedRecord[]> {
  const groups = new Map<string | undefined, NumberedRecord[]>();
  for (const [index, { instance, record }] of entries.entries()) {
    const group = groups.get(instance);
    if (group === undefined) groups.set(instance, [[index, record]]);
    else group.push([index, record]);
  }
  return groups;
}

function formatWalRecord(record: LedgerRecord): string {
  switch (record.type) {
    case 'promise':
      return `promised ballot ${record.bal}`;
    case 'vote':
      return `voted for ${quote(record.val)} in ballot ${record.bal}`;
    case 'ballot':
      return `started ballot ${record.bal}`;
  }
}

/** Quotes a value, so that it cannot inject terminal escape sequences. */
function quote(val: string): string {
  if (val.length <= maxValueLength) return JSON.stringify(val);
  return `${JSON.stringify(`${val.slice(0, maxValueLength)}…`)} (${counted(val.length, 'character')})`;
}

export function formatName(name: string): string {
  return /^[\w.:/-]+$/.test(name) ? name : quote(name);
}

type LogRecord = StoredLog['records'][number];
type Batch = Extract<LogRecord, { type: 'vote' }>['batch'];

/** Formats a member's log: its owner, its snapshot, and the records after the snapshot. */
export function logText(dir: string, log: StoredLog): string {
  const { node, cluster, configuration, members, files, snapshot, records } = log;
  const length = files.reduce((sum, file) => sum + file.length, 0);
  const lines = [
    `${dir}: member ${formatName(node)} of cluster ${formatName(cluster)} (configuration ${configuration}, ${members}), ${counted(records.length, 'record')}, ${counted(length, 'byte')} in ${counted(files.length, 'file')}`,
  ];
  if (snapshot !== undefined) {
    const { slot, index, size } = snapshot;
    // After a reconfiguration (`beginning` is set), the index also counts the commands of earlier configurations.
    const summary =
      log.beginning === undefined
        ? `snapshot of ${counted(slot, 'slot')} with ${counted(index, 'command')}`
        : `snapshot of ${counted(slot, 'slot')} at index ${thousands(index)}`;
    lines.push('', `${summary}: ${counted(size, 'byte')}`);
  }
  if (records.length > 0) lines.push('');
  const width = `${records.length}`.length;
  for (const [index, record] of records.entries())
    lines.push(`  ${`${index + 1}`.padStart(width)}  ${formatLogRecord(record)}`);
  const tornTail = tornWriteText(log);
  if (tornTail !== undefined) lines.push('', tornTail);
  return lines.join('\n');
}

/** Describes the torn tail that a crash left, if there is one. */
export function tornWriteText({ torn: tornOffset, files }: StoredLog): string | undefined {
  const last = files.at(-1);
  if (tornOffset === undefined || last === undefined) return undefined;
  const length = counted(last.length - tornOffset, 'byte');
  return `torn write at byte ${tornOffset} of ${last.file} (${length}): the data was never acknowledged`;
}

function formatLogRecord(record: LogRecord): string {
  switch (record.type) {
    case 'promise':
      return record.bal < 0 ? 'no promise yet' : `promised ballot ${record.bal}`;
    case 'vote':
      return `voted for ${formatBatch(record.batch)} for slot ${record.slot} in ballot ${record.bal}`;
    case 'learned':
      return `learned that ${formatBatch(record.batch)} was chosen for slot ${record.slot}`;
  }
}

/** Identifies a batch as `ballot.slot`: the ballot and slot in which it was first proposed. */
function formatBatch({ bal, slot, commands }: Batch): string {
  if (slot === 0) return 'a no-op';
  const bytes = commands.reduce((sum, { length }) => sum + length, 0);
  return `${bal}.${slot} (${counted(commands.length, 'command')}, ${counted(bytes, 'byte')})`;
}

/** Converts the log for JSON output. Commands are base64, because they may contain arbitrary bytes. */
export function logJson({ records, ...log }: StoredLog): object {
  return {
    ...log,
    records: records.map((record) => {
      if (record.type === 'promise') return record;
      const { commands, ...batch } = record.batch;
      return {
        ...record,
        batch: { ...batch, commands: commands.map((command) => Buffer.from(command).toString('base64')) },
      };
    }),
  };
}
