import { stat } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Backup, type LogIn, openBackup, readLogsIn } from '@synod/log';
import { readLedgerIn } from '@synod/runtime';
import { counted, thousands } from '@synod/tla';
import { resultJson } from '../../terminal/json-frame.js';
import { isUserError } from '../user-errors.js';
import { name, tornText } from './text.js';

/** The judgement of a backup, or of everything in the data folder of a node. */
interface Judged {
  /** The content, in words; and for programs. */
  readonly lines: readonly string[];
  readonly own: object;
  /** Everything that is wrong, each with the file and the byte. */
  readonly damage: readonly string[];
}

/** Whether a path is a file, and so a backup: a node has a folder. */
export async function isFile(path: string): Promise<boolean> {
  return (await stat(path).catch(() => undefined))?.isFile() === true;
}

/**
 * `synod ledger --verify`, and `synod ledger` for a backup: reads every byte that counts, and prints no records.
 *
 * @returns the exit code: 1 if anything is damaged
 * @throws RuntimeError if it could not be read
 */
export async function check(path: string, json: boolean): Promise<0 | 1> {
  const { lines, own, damage } = await judged(path);
  const exitCode = damage.length === 0 ? 0 : 1;
  const verdict = exitCode === 0 ? 'whole' : 'damaged';
  if (json) console.log(resultJson(exitCode, { verdict, ...own, damage }));
  else for (const line of [...lines, ...damage.map((each) => `damaged: ${each}`)]) console.log(line);
  if (!json && exitCode === 0) console.log('whole: every checksum is right, and nothing is missing');
  return exitCode;
}

async function judged(path: string): Promise<Judged> {
  if (await isFile(path)) return judgeBackup(path);
  return (await judgeLogs(path)) ?? judgeLedger(path);
}

const pieceLength = 1_048_576;

async function judgeBackup(file: string): Promise<Judged> {
  let backup: Backup | undefined;
  try {
    backup = await openBackup(file);
    const { cluster, node, configuration, index, taken, size, length } = backup;
    const own = { backup: { file, cluster, node, configuration, index, taken, size, length } };
    const when = taken === undefined ? '' : `, taken at ${taken}`;
    const lines = [
      `${file}: a backup of ${name(cluster)}, from ${name(node)}${when}`,
      `the state after command ${thousands(index)}: ${counted(size, 'byte')}`,
    ];
    const damage = await damageIn(async () => {
      for (let from = 0; from < size; from += pieceLength) await backup?.read(from, pieceLength);
    });
    return { lines, own, damage };
  } catch (error) {
    // Not even its beginning or its end can be read.
    return { lines: [], own: {}, damage: [damageOf(error)] };
  } finally {
    await backup?.close();
  }
}

async function damageIn(work: () => Promise<void>): Promise<readonly string[]> {
  try {
    await work();
    return [];
  } catch (error) {
    return [damageOf(error)];
  }
}

/** The sentence of an error that tells of damage. Others are thrown on: then nobody can tell. */
function damageOf(error: unknown): string {
  if (isUserError(error) && error.code.startsWith('damaged-')) return error.message;
  throw error;
}

/** After so many milliseconds, damage is looked at again: a member that runs writes and removes files meanwhile. */
const pause = 100;
const attempts = 5;

async function judgeLogs(folder: string): Promise<Judged | undefined> {
  let { logs, damage } = await readLogsIn(folder);
  for (let attempt = 1; damage.length > 0 && attempt < attempts; attempt += 1) {
    await sleep(pause);
    const before = damage.map(({ message }) => message).join('\n');
    ({ logs, damage } = await readLogsIn(folder));
    if (damage.map(({ message }) => message).join('\n') === before) break;
  }
  if (logs.length === 0 && damage.length === 0) return undefined;
  return {
    lines: logs.flatMap((log) => inWords(folder, log)),
    own: { logs: logs.map(({ records, ...log }) => ({ ...log, records: records.length })) },
    damage: damage.map(({ message }) => message),
  };
}

function inWords(folder: string, log: LogIn): readonly string[] {
  const { node, cluster, configuration, members, files, records, executed, hasEnded, beginning } = log;
  const length = files.reduce((sum, file) => sum + file.length, 0);
  const all = beginning === undefined ? members : Object.keys(beginning.configuration.members).join(', ');
  const after =
    executed === undefined
      ? 'no state yet: it gets one from the other members'
      : `everything up to command ${thousands(executed.index)}`;
  const torn = tornText(log);
  return [
    `${folder}: ${name(node)} of the log ${name(cluster)}, configuration ${configuration} (${all})${hasEnded === true ? ', which has ended' : ''}`,
    `  ${after}; ${counted(records.length, 'record')}, ${counted(length, 'byte')} in ${counted(files.length, 'file')}`,
    ...(torn === undefined ? [] : [`  ${torn}`]),
  ];
}

async function judgeLedger(folder: string): Promise<Judged> {
  const { file, length, reading } = await readLedgerIn(folder);
  const { head, entries, rest, at, reason = 'it ends before the name of its node' } = reading;
  const isWhole = rest !== 'damaged' && head !== undefined;
  const whose = head === undefined ? '' : `${name(head.node)} of the cluster ${name(head.cluster)}, `;
  return {
    lines: [`${file}: ${whose}${counted(entries.length, 'record')}, ${counted(length, 'byte')}`],
    own: { ledger: { file, length, head, records: entries.length } },
    damage: isWhole
      ? []
      : [
          `${file} is damaged at byte ${at}: ${reason}. What the node has promised may be lost: it will not start with it.`,
        ],
  };
}
