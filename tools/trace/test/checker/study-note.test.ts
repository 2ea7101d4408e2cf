import { join } from 'node:path';
import { expect, it } from 'vitest';
import { studyNote } from '../../src/checker/explore/study-note.js';

const note = (name: string) => studyNote(join(import.meta.dirname, `../../../../specs/study/${name}.tla`));

it('names the properties that the cfg file of an incorrect algorithm leaves out', () => {
  expect(note('Failover')).toContain('violates Agreement');
  expect(note('HardCoded')).toContain('violates Validity');
  expect(note('PaxosTwoBallots')).toBeUndefined();
});
