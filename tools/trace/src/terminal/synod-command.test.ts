import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { synodCommand } from './synod-command.js';

it("is the path of the project's copy if there is one, and otherwise the plain name", () => {
  const project = mkdtempSync(join(tmpdir(), 'synod-command-'));
  onTestFinished(() => rmSync(project, { recursive: true }));
  for (const dir of ['node_modules/.bin', 'a/b']) mkdirSync(join(project, dir), { recursive: true });
  expect(synodCommand(project)).toBe('synod');
  writeFileSync(join(project, 'node_modules/.bin/synod'), '');
  expect(synodCommand(project)).toBe('node_modules/.bin/synod');
  expect(synodCommand(join(project, 'a/b'))).toBe('../../node_modules/.bin/synod');
});
