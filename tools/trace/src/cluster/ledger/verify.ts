import { stat } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Backup } from '@synod/log';
import { inspectLogs, openBackup, type StoredLog } from '@synod/log/internal';
import { inspectLedger } from '@synod/runtime/internal';
import { counted, thousands } from '@synod/tla/internal';
import { resultJson } from '../../terminal/json-result.js';
import { isUserError } from '../user-errors.js';
import { formatName, tornWriteText } from './text.js';

/** The result of verifying a backup or a node's data directory. */
interface Verification {
  /** A summary of the content, as text and as JSON fields. */
  readonly lines: readonly string[];
  readonly json: object;
  /** One message per corruption, with the file and the byte offset. */
  readonly corruptions: readonly string[];
}

/** Whether the path is a file, and therefore a backup rather than a data directory. */
export async function isFile(path: string): Promise<boolean> {
  return (await stat(path).catch(() => undefined))?.isFile() === true;
}

/**
 * Runs `synod ledger --verify`, or `synod ledger` on a backup: reads every byte needed for recovery, but prints no
 * records.
 *
 * @returns the exit code: 1 if anything is corrupt
 * @throws RuntimeError if the files cannot be read
 */
export async function verify(path: string, json: boolean): Promise<0 | 1> {
  const { lines, json: fields, corruptions } = await verifyPath(path);
  const exitCode = corruptions.length === 0 ? 0 : 1;
  const verdict = exitCode === 0 ? 'whole' : 'damaged';
  if (json) console.log(resultJson(exitCode, { verdict, ...fields, damage: corruptions }));
  else
    for (const line of [...lines, ...corruptions.map((message) => `corrupt: ${message}`)]) console.log(line);
  if (!json && exitCode === 0) console.log('intact: all checksums match and no data is missing');
  return exitCode;
}

async function verifyPath(path: string): Promise<Verification> {
  if (await isFile(path)) return verifyBackup(path);
  return (await verifyLogs(path)) ?? verifyLedger(path);
}

const chunkBytes = 1_048_576;

async function verifyBackup(file: string): Promise<Verification> {
  let backup: Backup | undefined;
  try {
    backup = await openBackup(file);
    const { cluster, node, configuration, index, taken: takenAt, size, length, isUnverified } = backup;
    const json = {
      backup: { file, cluster, node, configuration, index, taken: takenAt, size, length, isUnverified },
    };
    const timeNote = takenAt === undefined ? '' : `, taken at ${takenAt}`;
    const lines = [
      `${file}: backup of ${formatName(cluster)} from ${formatName(node)}${timeNote}`,
      `state at index ${thousands(index)}: ${counted(size, 'byte')}`,
      ...(backup.isUnconfirmed ? ['unconfirmed: a deployment may have damaged the state'] : []),
      ...(isUnverified ? ['unverified: the state was not compared with that of the other members'] : []),
    ];
    const corruptions = await collectCorruption(async () => {
      for (let offset = 0; offset < size; offset += chunkBytes) await backup?.read(offset, chunkBytes);
    });
    return { lines, json, corruptions };
  } catch (error) {
    // The header or the trailer is unreadable.
    return { lines: [], json: {}, corruptions: [corruptionMessage(error)] };
  } finally {
    await backup?.close();
  }
}

async function collectCorruption(read: () => Promise<void>): Promise<readonly string[]> {
  try {
    await read();
    return [];
  } catch (error) {
    return [corruptionMessage(error)];
  }
}

/** Returns the message of a corruption error. Other errors are rethrown, because they make the check inconclusive. */
function corruptionMessage(error: unknown): string {
  if (isUserError(error) && error.code.startsWith('damaged-')) return error.message;
  throw error;
}

/** Corruption is rechecked after this delay, because a running member writes and removes files during the read. */
const retryDelayMs = 100;
const maxAttempts = 5;

async function verifyLogs(dir: string): Promise<Verification | undefined> {
  let { logs, damage: corruptions } = await inspectLogs(dir);
  for (let attempt = 1; corruptions.length > 0 && attempt < maxAttempts; attempt += 1) {
    await sleep(retryDelayMs);
    const before = corruptions.map(({ message }) => message).join('\n');
    ({ logs, damage: corruptions } = await inspectLogs(dir));
    if (corruptions.map(({ message }) => message).join('\n') === before) break;
  }
  if (logs.length === 0 && corruptions.length === 0) return undefined;
  return {
    lines: logs.flatMap((log) => summarizeLog(dir, log)),
    json: { logs: logs.map(({ records, ...log }) => ({ ...log, records: records.length })) },
    corruptions: corruptions.map(({ message }) => message),
  };
}

function summarizeLog(dir: string, log: StoredLog): readonly string[] {
  const { node, cluster, configuration, members, files, records, executed, hasEnded, beginning: start } = log;
  const length = files.reduce((sum, file) => sum + file.length, 0);
  const memberList = start === undefined ? members : Object.keys(start.configuration.members).join(', ');
  const state =
    executed === undefined
      ? 'no state yet (it will be fetched from the other members)'
      : `complete up to index ${thousands(executed.index)}`;
  const tornTail = tornWriteText(log);
  return [
    `${dir}: member ${formatName(node)} of cluster ${formatName(cluster)}, configuration ${configuration} (${memberList})${hasEnded === true ? ', superseded' : ''}`,
    `  ${state}; ${counted(records.length, 'record')}, ${counted(length, 'byte')} in ${counted(files.length, 'file')}`,
    ...(tornTail === undefined ? [] : [`  ${tornTail}`]),
  ];
}

/** Verifies the write-ahead log of a single-decree node. */
async function verifyLedger(dir: string): Promise<Verification> {
  const { file, length, reading: contents } = await inspectLedger(dir);
  const { head: header, entries, rest: tail, at: offset, reason = 'the header is incomplete' } = contents;
  const isIntact = tail !== 'damaged' && header !== undefined;
  const owner =
    header === undefined ? '' : `node ${formatName(header.node)} of cluster ${formatName(header.cluster)}, `;
  return {
    lines: [`${file}: ${owner}${counted(entries.length, 'record')}, ${counted(length, 'byte')}`],
    json: { ledger: { file, length, head: header, records: entries.length } },
    corruptions: isIntact
      ? []
      : [
          `${file} is corrupt at byte ${offset}: ${reason}. The node may have lost promises and will refuse to start.`,
        ],
  };
}
