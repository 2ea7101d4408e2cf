import { accessSync, closeSync, constants, openSync, readSync, truncateSync } from 'node:fs';
import { dirname } from 'node:path';
import { namesOf } from '@synod/options';
import { encodeLine } from '@synod/options/internal';
import { formatLocation, RecorderError, rejectUnknownOptions } from './errors.js';
import type { RecordedHeader, Recorder, WrittenEvent } from './recorder.js';
import { batchingRecorder, recorder, type SlowFlush } from './recorder.js';
import { type ResumedTrace, traceResumer } from './resume-trace.js';
import {
  createSink,
  disk,
  type FileOperations,
  type FileSinkOptions,
  fileSink,
  rewriteAtomically,
  writeError,
} from './sink.js';

export interface OpenRecorderOptions extends FileSinkOptions {
  /** The name of this process, in the trace and in vector clocks. */
  readonly process: string;
  readonly header: RecordedHeader;
  /**
   * Called with each event already in the file, in order, before `openRecorder` returns. The caller can then find the
   * steps that are in its write-ahead log but not in the trace, and record those first.
   */
  readonly onEvent?: (event: WrittenEvent) => void;
  /** Reports flushes that block the process for too long. */
  readonly slow?: SlowFlush;
}

const optionNames = namesOf<OpenRecorderOptions>()('process header onEvent slow sync');

export interface OpenedRecorder {
  readonly recorder: Recorder;
  /** The result of reading the existing trace, ignoring a torn last line. Undefined if the file did not exist. */
  readonly found: ResumedTrace | undefined;
}

const chunkBytes = 1024 * 1024;

/**
 * Records the trace of a process in a file, and resumes it if the file exists. `record` writes each event at once.
 *
 * @throws RecorderError if the file has a corrupt complete line, belongs to another process, has a different header
 * (`meta` may differ), or is not writable. The file is then left unchanged.
 */
export function openRecorder(path: string, options: OpenRecorderOptions): OpenedRecorder {
  return openRecorderWith(undefined, path, options);
}

/**
 * @param open opens the file for appending, at the first write. It thus chooses the permissions of a new file. With it,
 * only `flush` and `close` write
 */
export function openRecorderWith(
  open: FileOperations['open'] | undefined,
  path: string,
  options: OpenRecorderOptions,
): OpenedRecorder {
  if (((options as unknown) ?? null) === null)
    throw new RecorderError('process', 'openRecorder needs "options": { process, header }.');
  rejectUnknownOptions(options, optionNames, 'openRecorder');
  const { process, header, onEvent = () => undefined, slow, sync = false } = options;
  const existing = readExisting(path, process, onEvent);
  if (existing?.header !== undefined) checkHeader(path, existing.header, header);
  try {
    accessSync(existing === undefined ? dirname(path) : path, constants.W_OK);
    // Keep the complete lines (`kept` bytes), and drop a torn last line (`cut` bytes).
    if (existing !== undefined && sync) rewriteAtomically(path, existing.kept);
    else if (existing !== undefined && existing.cut > 0) truncateSync(path, existing.kept);
  } catch (cause) {
    throw writeError(path, cause);
  }
  const sink = open === undefined ? fileSink(path, { sync }) : createSink({ ...disk, open }, path, { sync });
  const optional = { ...(existing && { resume: existing }), ...(slow && { slow }) };
  const create = open === undefined ? recorder : batchingRecorder;
  return { recorder: create({ process, header, sink, ...optional }), found: existing };
}

function readExisting(
  path: string,
  process: string,
  onEvent: (event: WrittenEvent) => void,
): ResumedTrace | undefined {
  const file = openExisting(path);
  if (file === undefined) return undefined;
  const resumer = traceResumer(onEvent, { file: path, process });
  try {
    const chunk = Buffer.alloc(chunkBytes);
    for (let size = readSync(file, chunk); size > 0; size = readSync(file, chunk)) {
      resumer.push(chunk.subarray(0, size));
    }
    return resumer.end();
  } catch (cause) {
    throw isSystemError(cause) ? readError(path, cause) : cause;
  } finally {
    closeSync(file);
  }
}

function openExisting(path: string): number | undefined {
  try {
    return openSync(path, 'r');
  } catch (cause) {
    if (isSystemError(cause) && cause.code === 'ENOENT') return undefined;
    throw readError(path, cause);
  }
}

function isSystemError(error: unknown): error is NodeJS.ErrnoException {
  return error instanceof Error && 'syscall' in error;
}

function readError(path: string, cause: unknown): RecorderError {
  const reason = cause instanceof Error ? cause.message : String(cause);
  const message = `cannot read the trace ${path} (${reason}), so recording cannot resume.`;
  return new RecorderError('read-failed', message, { cause });
}

/** Rejects a trace with a different header. Only `meta` may differ, and a file with "clock" takes any order. */
function checkHeader(file: string, storedHeader: RecordedHeader, header: RecordedHeader): void {
  const expected = encodeLine(header).json;
  // Version 1.1.0 did not write model values.
  const legacy = encodeLine(header, { dropsModelValues: true }).json;
  const fields = new Set([...Object.keys(storedHeader), ...Object.keys(expected)]);
  for (const field of fields) {
    if (field === 'meta' || field === 'order') continue;
    const [stored, current] = [canonical(storedHeader[field]), canonical(expected[field])];
    if (stored === current || stored === canonical(legacy[field])) continue;
    const message = `${formatLocation(file, 1)}: ${field}: the trace was started with ${abbreviate(stored)}, but the value is now ${abbreviate(current)}. Restore the original value, or use a new trace file.`;
    throw new RecorderError('other-header', message);
  }
  const order = header['order'] === 'causal' ? 'causal' : 'clock';
  if (storedHeader['order'] !== 'clock' && storedHeader['order'] !== order) {
    const message = `${formatLocation(file, 1)}: order: the trace was started with ${abbreviate(canonical(storedHeader['order']))}, but the recorder writes "${order}". Use a new trace file.`;
    throw new RecorderError('other-header', message);
  }
}

/** JSON with sorted keys, or undefined for a missing value. */
function canonical(value: unknown): string | undefined {
  return JSON.stringify(value, (_, part: unknown) =>
    typeof part === 'object' && part !== null && !Array.isArray(part)
      ? Object.fromEntries(Object.entries(part).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : part,
  );
}

function abbreviate(text: string | undefined): string {
  if (text === undefined) return 'none';
  return text.length > 80 ? `${text.slice(0, 80)}…` : text;
}
