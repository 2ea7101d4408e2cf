import { closeSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { randomNumbers } from '@synod/spec/internal';
import { readBytesSync } from '@synod/tla/node/internal';

/** The counts that TLC would report for a generated graph. */
export interface GraphCounts {
  readonly states: number;
  readonly generated: number;
}

/**
 * Writes a DOT file in TLC's format, of roughly `bytes` bytes. It consists of copies of the MCPaxosTiny export, each
 * with its own node ids and ballots, so that no two copies share a state or a value of `msgs`.
 *
 * @param traces the `traces/tlc` directory
 */
export function writeLargeDot(traces: string, path: string, bytes: number): GraphCounts {
  const text = readBytesSync(join(traces, 'MCPaxosTiny', 'steps.dot.gz')).toString();
  const lines = text.split('\n');
  const body = lines.slice(4).filter((line) => /^-?\d/.test(line));
  const copies = Math.max(1, Math.round(bytes / body.join('\n').length));
  const next = randomNumbers(1);
  const out = openBufferedFile(path);
  out.write(`${lines.slice(0, 4).join('\n')}\n`);
  let states = 0;
  let generated = 0;
  for (let copy = 0; copy < copies; copy++) {
    const ids = new Map<string, string>();
    const idOf = (id: string): string => {
      const mapped = ids.get(id) ?? randomFingerprint(next);
      ids.set(id, mapped);
      return mapped;
    };
    for (const line of body) {
      const edge = /^(-?\d+) -> (-?\d+)(.*)$/.exec(line);
      if (edge !== null) {
        const [, from = '', to = '', rest = ''] = edge;
        out.write(`${idOf(from)} -> ${idOf(to)}${rest}\n`);
        generated++;
        continue;
      }
      out.write(`${rewriteNode(line, copy, idOf)}\n`);
      states++;
      if (line.endsWith('style = filled]')) generated++;
    }
  }
  out.write('}\n}\n');
  out.close();
  return { states, generated };
}

/**
 * Rewrites a DOT node for one copy of the graph: replaces its id, and offsets its ballots according to the copy number.
 * Each copy also gets its own "no ballot" value instead of -1, so that states without ballots differ between copies.
 */
function rewriteNode(line: string, copy: number, idOf: (id: string) => string): string {
  const shifted = line
    .replace(/^-?\d+/, idOf)
    .replaceAll(
      /(bal \|-> |:> )(\d+)/g,
      (_, before: string, ballot: string) => before + (Number(ballot) + 2 * copy),
    );
  return copy === 0
    ? shifted
    : shifted.replaceAll(/(a1 :> )-1/g, (_, before: string) => before + (-1 - copy));
}

/** A signed 64-bit number, like a TLC fingerprint. */
function randomFingerprint(next: () => number): string {
  const high = BigInt(Math.floor(next() * 2 ** 31)) - BigInt(2 ** 30);
  return String((high << 33n) | BigInt(Math.floor(next() * 2 ** 33)));
}

/** A file with a large write buffer. */
interface BufferedFile {
  write(text: string): void;
  close(): void;
}

const bufferLength = 4_000_000;

export function openBufferedFile(path: string): BufferedFile {
  const file = openSync(path, 'w');
  let chunks: string[] = [];
  let length = 0;
  const flush = (): void => {
    if (length > 0) writeSync(file, chunks.join(''));
    chunks = [];
    length = 0;
  };
  return {
    write(text) {
      chunks.push(text);
      length += text.length;
      if (length > bufferLength) flush();
    },
    close() {
      flush();
      closeSync(file);
    },
  };
}
