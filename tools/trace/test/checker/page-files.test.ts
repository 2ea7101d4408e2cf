import { join } from 'node:path';
import { expect, it } from 'vitest';
import { contentOf } from '../../src/checker/page/handler.js';

const example = join(import.meta.dirname, '../../../../examples/two-phase-commit');
const namesFor = (...files: string[]) =>
  contentOf(files.map((file) => join(example, file))).files?.map(({ name }) => name);

it('a specification comes with its cfg file and the modules beside it that it names', () => {
  expect(namesFor('MCTwoPhase.tla')).toEqual(['MCTwoPhase.tla', 'TwoPhase.tla', 'MCTwoPhase.cfg']);
});

it('a cfg file that is given takes the place of the one beside', () => {
  const names = namesFor('MCTwoPhase.tla', '../../specs/MCRaft.cfg');
  expect(names).toEqual(['MCTwoPhase.tla', 'MCRaft.cfg', 'TwoPhase.tla']);
});

it('a name is that of a story or a model, and a mistyped one is refused', () => {
  expect(contentOf(['duel'])).toEqual({ place: 'stories/duel' });
  expect(contentOf(['MCPaxosTiny'])).toEqual({ place: 'specification/MCPaxosTiny' });
  expect(() => contentOf(['MCPaxosTny'])).toThrow(
    'there is no file, story or model MCPaxosTny (did you mean MCPaxosTiny?)',
  );
});
