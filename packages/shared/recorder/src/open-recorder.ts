import { accessSync, closeSync, constants, openSync, readSync, truncateSync } from 'node:fs';
import { dirname } from 'node:path';
import { namesOf } from '@synod/options';
import type { RecordedHeader, Recorder, WrittenEvent } from './recorder.js';
import { at, RecorderError, refuseUnknown } from './recorder.js';
import { type Resumed, traceResumer } from './resume-trace.js';
import { type FileSinkOptions, fileSink, unwritable, writeAnew } from './sink.js';
import { traceJson } from './trace-json.js';
import { recorder, type SlowFlush } from './trace-recorder.js';

export interface OpenRecorderOptions extends FileSinkOptions {
  /** The name of this process, in the trace and for other processes. */
  readonly process: string;
  readonly header: RecordedHeader;
  /**
   * Called with each event that the file already has, in their order, before `openRecorder` returns. So the
   * caller finds out which steps its ledger has and the trace lacks, and records these first.
   */
  readonly onEvent?: (event: WrittenEvent) => void;
  readonly slow?: SlowFlush;
}

const names = namesOf<OpenRecorderOptions>()('process header onEvent slow sync');

export interface OpenedRecorder {
  readonly recorder: Recorder;
  /** The content that the file had, without a torn last line; undefined if there was no file. */
  readonly found: Resumed | undefined;
}

const pieceSize = 1024 * 1024;

/**
 * Records the trace of a process in a file, and goes on where the process has stopped.
 *
 * @throws RecorderError if the file is damaged before its last line, belongs to another process, or has
 * another header (`meta` may differ); or if nothing can be written there. The file then stays as it was.
 */
export function openRecorder(path: string, options: OpenRecorderOptions): OpenedRecorder {
  refuseUnknown(options, names, 'openRecorder');
  const { process, header, onEvent = () => undefined, slow, sync = false } = options;
  const found = readFile(path, process, onEvent);
  if (found?.header !== undefined)
    refuseOtherHeader(path, found.header, JSON.parse(traceJson(header)) as RecordedHeader);
  try {
    accessSync(found === undefined ? dirname(path) : path, constants.W_OK);
    if (found !== undefined && sync) writeAnew(path, found.kept);
    else if (found !== undefined && found.cut > 0) truncateSync(path, found.kept);
  } catch (cause) {
    throw unwritable(path, cause);
  }
  const sink = fileSink(path, { sync });
  const going = { ...(found && { resume: found }), ...(slow && { slow }) };
  return { recorder: recorder({ process, header, sink, ...going }), found };
}

function readFile(
  path: string,
  process: string,
  onEvent: (event: WrittenEvent) => void,
): Resumed | undefined {
  const file = openExisting(path);
  if (file === undefined) return undefined;
  const resumer = traceResumer(onEvent, { file: path, process });
  try {
    const piece = Buffer.alloc(pieceSize);
    for (let size = readSync(file, piece); size > 0; size = readSync(file, piece)) {
      resumer.push(piece.subarray(0, size));
    }
    return resumer.end();
  } catch (cause) {
    throw isSystemError(cause) ? unreadable(path, cause) : cause;
  } finally {
    closeSync(file);
  }
}

function openExisting(path: string): number | undefined {
  try {
    return openSync(path, 'r');
  } catch (cause) {
    if (isSystemError(cause) && cause.code === 'ENOENT') return undefined;
    throw unreadable(path, cause);
  }
}

function isSystemError(error: unknown): error is NodeJS.ErrnoException {
  return error instanceof Error && 'syscall' in error;
}

function unreadable(path: string, cause: unknown): RecorderError {
  const why = cause instanceof Error ? cause.message : String(cause);
  const message = `cannot read the trace ${path} (${why}): the process cannot go on with it.`;
  return new RecorderError('read-failed', message, { cause });
}

/** Refuses to go on with a trace that has another header. Only `meta` may differ. */
function refuseOtherHeader(file: string, found: RecordedHeader, wanted: RecordedHeader): void {
  const fields = new Set([...Object.keys(found), ...Object.keys(wanted)]);
  for (const field of fields) {
    if (field === 'meta' || field === 'order') continue;
    const [there, here] = [canonical(found[field]), canonical(wanted[field])];
    if (there === here) continue;
    const message = `${at(file, 1)}: ${field}: this trace was begun with ${brief(there)}, and now it is ${brief(here)}. Give the process what it had then, or another trace.`;
    throw new RecorderError('other-header', message);
  }
  if (found['order'] !== 'clock') {
    const message = `${at(file, 1)}: order: this trace was begun with ${brief(canonical(found['order']))}, and a recorder writes "clock". Give the process another trace.`;
    throw new RecorderError('other-header', message);
  }
}

/** JSON with sorted keys; undefined for a missing value. */
function canonical(value: unknown): string | undefined {
  return JSON.stringify(value, (_, part: unknown) =>
    typeof part === 'object' && part !== null && !Array.isArray(part)
      ? Object.fromEntries(Object.entries(part).toSorted(([one], [other]) => (one < other ? -1 : 1)))
      : part,
  );
}

function brief(text: string | undefined): string {
  if (text === undefined) return 'none';
  return text.length > 80 ? `${text.slice(0, 80)}…` : text;
}
