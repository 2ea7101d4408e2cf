import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { contentOf } from '../../src/checker/page/handler.js';

const example = join(import.meta.dirname, '../../../../examples/two-phase-commit');
const namesFor = (...files: string[]) =>
  contentOf(files.map((file) => join(example, file))).files?.map(({ name }) => name);

it('a specification includes its cfg file and the sibling modules that it mentions', () => {
  expect(namesFor('MCTwoPhase.tla')).toEqual(['MCTwoPhase.tla', 'TwoPhase.tla', 'MCTwoPhase.cfg']);
});

it('an explicit cfg file replaces the default one', () => {
  const names = namesFor('MCTwoPhase.tla', '../../specs/MCRaft.cfg');
  expect(names).toEqual(['MCTwoPhase.tla', 'MCRaft.cfg', 'TwoPhase.tla']);
});

it('a name selects a narrated scenario (story) or a model, and a mistyped name is rejected', () => {
  expect(contentOf(['duel'])).toEqual({ place: 'stories/duel' });
  expect(contentOf(['MCPaxosTiny'])).toEqual({ place: 'specification/MCPaxosTiny' });
  expect(() => contentOf(['MCPaxosTny'])).toThrow(
    'no file, story or model named MCPaxosTny (did you mean MCPaxosTiny?)',
  );
});

it('a story that model checking generates opens the search on its model', () => {
  expect(contentOf(['majority'])).toEqual({ place: 'specification/Majority/find' });
});

it('a trace includes the specification that its header names', () => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-page-'));
  const texts = { 'log.ndjson': '{"trace":1,"spec":"Tickets"}', 'Tickets.tla': '', 'Tickets.cfg': '' };
  for (const [name, text] of Object.entries(texts)) writeFileSync(join(dir, name), text);
  const { files } = contentOf([join(dir, 'log.ndjson')]);
  rmSync(dir, { recursive: true });
  expect(files?.map(({ name }) => name)).toEqual(Object.keys(texts));
});
