import { openProject } from '@synod/models/internal';
import { readExecution } from '@synod/trace-validation/internal';
import { expect, it } from 'vitest';
import { LineMatcher } from './matcher.js';
import { RunLines } from './run-lines.js';
import { loadObservedPaxos } from './slot-model.js';

// `--follow` stops reading at the first line that this matcher rejects, and would then pass an unfinished run.
it('a matcher of a growing run accepts the votes of a member that joins after it was created', async () => {
  const vote = (node: string) => ({ action: 'Accept', params: { node, slot: 9, ballot: 1, value: 'x' } });
  const text = [
    { trace: 1, spec: 'ObservedPaxos', constants: { Acceptor: ['a', 'b', 'c'], FirstBallot: 1 } },
    { action: 'Configure', params: { node: 'a', slot: 5, acceptors: ['a', 'b'] } },
    { action: 'Configure', params: { node: 'a', slot: 9, acceptors: ['a', 'd'] } },
    { action: 'Propose', params: { node: 'a', slot: 9, ballot: 1, value: 'x' } },
    vote('a'),
    vote('d'),
    { action: 'Decide', params: { node: 'a', slot: 9, value: 'x' } },
  ].map((line) => `${JSON.stringify(line)}\n`);
  const source = { file: 'run', chunks: text, rawParameters: true };
  const { header, events } = await readExecution(source);
  const loadModel = await loadObservedPaxos(await openProject(undefined));
  const lines = new RunLines(header, [['run']]);
  let matcher: LineMatcher | undefined;
  const taken = events.map((event, index) => {
    lines.push(event);
    matcher ??= new LineMatcher(lines, { loadModel, search: {}, isGrowing: true });
    return matcher.take(lines.at(index));
  });
  lines.close();
  expect(taken).toEqual(events.map(() => true));
});
