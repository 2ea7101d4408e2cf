import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { type Run, type RunOptions, synod } from '../../synod.js';
import { createFixture } from '../validate/fixtures.js';

/** The state graph of a lamp, small enough to count by hand: three states, six transitions and five actions. */
const lamp: readonly string[] = [
  {
    graph: 1,
    module: 'Lamp',
    variables: ['lamp'],
    states: 3,
    initial: 1,
    steps: 6,
    parameters: true,
    exact: true,
    complete: true,
    modelValues: [],
  },
  { state: 0, initial: true, values: { lamp: 'off' } },
  { state: 1, values: { lamp: 'on' } },
  { state: 2, values: { lamp: 'broken' } },
  { from: 0, action: 'On', params: [], to: 1 },
  { from: 1, action: 'Off', params: [], to: 0 },
  { from: 1, action: 'Dim', params: [1], to: 1 },
  { from: 1, action: 'Dim', params: [2], to: 1 },
  { from: 1, action: 'Break', params: [], to: 2 },
  { from: 2, action: 'Mend', params: [], to: 0 },
].map((line) => JSON.stringify(line));

/** Builds a lamp trace from action names or full events. */
export function lampTrace(...events: readonly (string | object)[]): readonly string[] {
  const lines = events.map((event) => (typeof event === 'string' ? { action: event } : event));
  return [{ trace: 1, spec: 'Lamp' }, ...lines].map((line) => JSON.stringify(line));
}

/** A temporary directory with lamp traces, in which commands run. */
export interface LampFixture extends Pick<ReturnType<typeof createFixture>, 'dir' | 'write' | 'read'> {
  /** Runs `synod coverage`, against the lamp's graph unless the arguments select another. */
  readonly coverage: (args: readonly string[], options?: RunOptions) => Promise<Run>;
}

export function createLampFixture(): LampFixture {
  const { dir, write, read } = createFixture();
  write('lamp.graph.ndjson', lamp);
  write('on-off.ndjson', lampTrace('On', 'Off'));
  write('on.ndjson', lampTrace('On'));
  write('break.ndjson', lampTrace('On', 'Break', 'Mend'));
  write('dim.ndjson', lampTrace('On', 'Dim'));
  write('wrong.ndjson', lampTrace('On', 'Mend'));
  write('cut.ndjson', ['{"trace":1,"spec":"Lamp"}', '{"action":', '{}']);
  mkdirSync(join(dir, 'runs'));
  write('runs/b.ndjson', lampTrace('On', 'Break'));
  write('runs/a.ndjson', lampTrace('On'));
  write('runs/notes.txt', 'not a trace');
  mkdirSync(join(dir, 'empty'));
  return {
    dir,
    write,
    read,
    coverage(args, options = {}) {
      const hasSpecification = args.some((arg) => arg === '--graph' || arg === '--model');
      const all = hasSpecification ? args : [...args, '--graph', 'lamp.graph.ndjson'];
      return synod(['coverage', ...all], { cwd: dir, ...options });
    },
  };
}
