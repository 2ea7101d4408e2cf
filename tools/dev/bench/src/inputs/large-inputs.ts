import { closeSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { openGraph } from '@synod/conformance';
import { randomNumbers } from '@synod/spec';
import { isTuple, key, TlaFunction, TlaSet, type TlaValue, toJson } from '@synod/tla';
import { readBytesSync } from '@synod/tla/node';

/** The numbers that TLC would count for the graph in a file. */
export interface WrittenGraph {
  readonly states: number;
  readonly generated: number;
}

/**
 * Writes a DOT as TLC does, of about this many bytes: copies of the export of MCPaxosTiny, each with node ids and ballots of its
 * own, so that no copy has a state or a value of `msgs` of another one.
 *
 * @param traces the folder `traces/tlc`
 */
export function writeLargeDot(traces: string, path: string, bytes: number): WrittenGraph {
  const text = readBytesSync(join(traces, 'MCPaxosTiny', 'steps.dot.gz')).toString();
  const lines = text.split('\n');
  const body = lines.slice(4).filter((line) => /^-?\d/.test(line));
  const copies = Math.max(1, Math.round(bytes / body.join('\n').length));
  const next = randomNumbers(1);
  const out = largeFile(path);
  out.write(`${lines.slice(0, 4).join('\n')}\n`);
  let states = 0;
  let generated = 0;
  for (let copy = 0; copy < copies; copy++) {
    const ids = new Map<string, string>();
    const idOf = (id: string): string => {
      const made = ids.get(id) ?? newId(next);
      ids.set(id, made);
      return made;
    };
    for (const line of body) {
      const edge = /^(-?\d+) -> (-?\d+)(.*)$/.exec(line);
      if (edge !== null) {
        const [, from = '', to = '', rest = ''] = edge;
        out.write(`${idOf(from)} -> ${idOf(to)}${rest}\n`);
        generated++;
        continue;
      }
      out.write(`${nodeOfCopy(line, copy, idOf)}\n`);
      states++;
      if (line.endsWith('style = filled]')) generated++;
    }
  }
  out.write('}\n}\n');
  out.close();
  return { states, generated };
}

/** A node with the ballots of a copy; where it has none, "no ballot yet" is another number in each copy. */
function nodeOfCopy(line: string, copy: number, idOf: (id: string) => string): string {
  const own = line
    .replace(/^-?\d+/, idOf)
    .replaceAll(
      /(bal \|-> |:> )(\d+)/g,
      (_, before: string, ballot: string) => before + (Number(ballot) + 2 * copy),
    );
  return copy === 0 ? own : own.replaceAll(/(a1 :> )-1/g, (_, before: string) => before + (-1 - copy));
}

/** A signed number of 64 bits, as TLC's fingerprints are. */
function newId(next: () => number): string {
  const high = BigInt(Math.floor(next() * 2 ** 31)) - BigInt(2 ** 30);
  return String((high << 33n) | BigInt(Math.floor(next() * 2 ** 33)));
}

/** A file that is written in large pieces. */
interface LargeFile {
  write(text: string): void;
  close(): void;
}

const pieceLength = 4_000_000;

function largeFile(path: string): LargeFile {
  const file = openSync(path, 'w');
  let pieces: string[] = [];
  let length = 0;
  const flush = (): void => {
    if (length > 0) writeSync(file, pieces.join(''));
    pieces = [];
    length = 0;
  };
  return {
    write(text) {
      pieces.push(text);
      length += text.length;
      if (length > pieceLength) flush();
    },
    close() {
      flush();
      closeSync(file);
    },
  };
}

/** The content of a trace beside the actions: parameters and all variables, or nothing. */
export type Observed = 'everything' | 'nothing';

/** The names of the parameters, as events have them. */
const formals: Readonly<Record<string, readonly string[]>> = {
  Phase1a: ['b'],
  Phase1b: ['a'],
  Phase2a: ['b', 'v'],
  Phase2b: ['a'],
};

/**
 * Writes a trace of MCPaxosTiny: a walk of so many steps through its graph, those that change nothing included.
 *
 * @param traces the folder `traces/tlc`
 */
export async function writeLargeTrace(
  traces: string,
  path: string,
  events: number,
  observed: Observed,
): Promise<void> {
  const { graph } = await openGraph(join(traces, 'MCPaxosTiny'));
  const next = randomNumbers(1);
  const out = largeFile(path);
  out.write('{"trace":1,"spec":"Paxos","model":"MCPaxosTiny"}\n');
  const texts = new Map<number, string>();
  const stateText = (state: number): string => {
    const known = texts.get(state);
    if (known !== undefined) return known;
    const values = graph.values(state).map(observation);
    const text = JSON.stringify(Object.fromEntries(graph.variables.map((name, i) => [name, values[i]])));
    texts.set(state, text);
    return text;
  };
  let state = graph.initial[0] ?? 0;
  for (let event = 0; event < events; event++) {
    const first = graph.offsets[state] ?? 0;
    const step = first + Math.floor(next() * ((graph.offsets[state + 1] ?? 0) - first));
    const label = graph.labels[graph.stepLabels[step] ?? 0];
    state = graph.targets[step] ?? 0;
    const action = label?.action ?? '';
    if (observed === 'nothing') {
      out.write(`{"action":"${action}"}\n`);
      continue;
    }
    const given = (label?.parameters ?? []).map((value, i) => [formals[action]?.[i] ?? '', toJson(value)]);
    const params = JSON.stringify(Object.fromEntries(given));
    out.write(`{"action":"${action}","params":${params},"state":${stateText(state)}}\n`);
  }
  out.close();
}

/** A value as a program would write it: model values as strings, functions on them as objects. */
function observation(value: TlaValue): unknown {
  if (value instanceof TlaSet) return { '#set': value.elements.map(observation) };
  if (value instanceof TlaFunction) {
    const pairs = value.domain.map((argument: TlaValue, i) => [
      key(argument),
      observation(value.values[i] as TlaValue),
    ]);
    return Object.fromEntries(pairs);
  }
  return isTuple(value) ? value.map(observation) : toJson(value);
}
