import type { LogIn } from '@synod/log';
import type { LedgerRecord, StoredEntry } from '@synod/roles';
import type { readLedgerIn } from '@synod/runtime';
import { counted, thousands } from '@synod/tla';

/** The longest value that is printed whole. */
const longest = 60;

/** Describes a ledger: its owner, and the records of each instance with their places in the file. */
export function ledgerText({ file, length, reading }: Awaited<ReturnType<typeof readLedgerIn>>): string {
  const { head, entries, end, rest, at } = reading;
  const whose =
    head === undefined
      ? file
      : `${file}: ${name(head.node)} of the cluster ${name(head.cluster)}${head.configuration === undefined ? '' : ` (configuration ${name(head.configuration)})`}`;
  const lines = [`${whose}, ${counted(entries.length, 'record')}, ${counted(length, 'byte')}`];
  for (const [instance, numbered] of byInstance(entries)) {
    lines.push('', instance === undefined ? 'no instance' : `instance ${name(instance)}`);
    const width = `${entries.length}`.length;
    for (const [index, record] of numbered) {
      lines.push(`  ${`${index + 1}`.padStart(width)}  ${inWords(record)}`);
    }
  }
  if (rest === 'torn' && head !== undefined) {
    const torn =
      end > at
        ? `byte ${at} lacks the line feed of the last record, which counts`
        : `from byte ${at} on, ${counted(length - at, 'byte')} of a record that a crash has torn: nobody was told of it, and it will be cut`;
    lines.push('', torn);
  }
  if (rest === 'damaged') lines.push('', `damaged from byte ${at} on: ${reading.reason ?? ''}`);
  return lines.join('\n');
}

type Numbered = readonly [index: number, record: LedgerRecord];

function byInstance(entries: readonly StoredEntry[]): ReadonlyMap<string | undefined, readonly Numbered[]> {
  const found = new Map<string | undefined, Numbered[]>();
  for (const [index, { instance, record }] of entries.entries()) {
    const before = found.get(instance);
    if (before === undefined) found.set(instance, [[index, record]]);
    else before.push([index, record]);
  }
  return found;
}

function inWords(record: LedgerRecord): string {
  switch (record.type) {
    case 'promise':
      return `promises to take part in no ballot below ${record.bal}`;
    case 'vote':
      return `votes for ${value(record.val)} in ballot ${record.bal}`;
    case 'ballot':
      return `begins ballot ${record.bal}`;
  }
}

/** Quoted, so that nothing in it moves a terminal's cursor. */
function value(val: string): string {
  if (val.length <= longest) return JSON.stringify(val);
  return `${JSON.stringify(`${val.slice(0, longest)}…`)} (${counted(val.length, 'character')})`;
}

export function name(instance: string): string {
  return /^[\w.:/-]+$/.test(instance) ? instance : value(instance);
}

type LogRecord = LogIn['records'][number];
type Batch = Extract<LogRecord, { type: 'vote' }>['batch'];

/** Describes the log of a member: its owner, its snapshot, and the records since. */
export function logText(folder: string, log: LogIn): string {
  const { node, cluster, configuration, members, files, snapshot, records } = log;
  const length = files.reduce((sum, file) => sum + file.length, 0);
  const lines = [
    `${folder}: ${name(node)} of the log ${name(cluster)} (configuration ${configuration}, ${members}), ${counted(records.length, 'record')}, ${counted(length, 'byte')} in ${counted(files.length, 'file')}`,
  ];
  if (snapshot !== undefined) {
    const { slot, index, size } = snapshot;
    // The commands of a later configuration are counted on from those of the one before.
    const place =
      log.beginning === undefined
        ? `a snapshot of ${counted(slot, 'slot')} with ${counted(index, 'command')}`
        : `a snapshot of ${counted(slot, 'slot')}, after command ${thousands(index)}`;
    lines.push('', `${place}: ${counted(size, 'byte')}`);
  }
  if (records.length > 0) lines.push('');
  const width = `${records.length}`.length;
  for (const [at, record] of records.entries())
    lines.push(`  ${`${at + 1}`.padStart(width)}  ${ofLogInWords(record)}`);
  const torn = tornText(log);
  if (torn !== undefined) lines.push('', torn);
  return lines.join('\n');
}

/** Describes the record that a crash has torn, if it has. */
export function tornText({ torn, files }: LogIn): string | undefined {
  const last = files.at(-1);
  if (torn === undefined || last === undefined) return undefined;
  const length = counted(last.length - torn, 'byte');
  return `from byte ${torn} of ${last.file} on, ${length} that a crash has torn: nobody was told of them`;
}

function ofLogInWords(record: LogRecord): string {
  switch (record.type) {
    case 'promise':
      return record.bal < 0
        ? 'has taken part in no ballot'
        : `promises to take part in no ballot below ${record.bal}`;
    case 'vote':
      return `votes for ${inBatch(record.batch)} for slot ${record.slot} in ballot ${record.bal}`;
    case 'learned':
      return `learns that ${inBatch(record.batch)} was chosen for slot ${record.slot}`;
  }
}

function inBatch({ bal, slot, commands }: Batch): string {
  if (slot === 0) return 'the no-op';
  const bytes = commands.reduce((sum, { length }) => sum + length, 0);
  return `${bal}.${slot} (${counted(commands.length, 'command')}, ${counted(bytes, 'byte')})`;
}

/** The log for programs. Commands are Base64, since they may hold any bytes. */
export function logJson({ records, ...log }: LogIn): object {
  return {
    ...log,
    records: records.map((record) => {
      if (record.type === 'promise') return record;
      const { commands, ...batch } = record.batch;
      return {
        ...record,
        batch: { ...batch, commands: commands.map((one) => Buffer.from(one).toString('base64')) },
      };
    }),
  };
}
