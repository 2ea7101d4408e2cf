import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { synod } from './synod.js';

/**
 * A regression case: a small specification or trace that once got a wrong result. If synod rejects an input that TLC
 * handles, the case checks the error message, and `rationale` records TLC's result.
 */
interface Case {
  readonly command: string;
  readonly exit: number;
  /** Substrings of the expected output. */
  readonly output: readonly string[];
  readonly absent?: readonly string[];
  readonly rationale: string;
}

const dir = join(import.meta.dirname, 'cases');

it.each(readdirSync(dir))('%s', async (name) => {
  const cwd = join(dir, name);
  const {
    command,
    exit,
    output: expected,
    absent = [],
    rationale,
  } = JSON.parse(readFileSync(join(cwd, 'case.json'), 'utf8')) as Case;
  const { status, stdout, stderr } = await synod(command.split(' '), { cwd });
  const output = stdout + stderr;
  for (const part of expected) expect(output, rationale).toContain(part);
  for (const part of absent) expect(output, rationale).not.toContain(part);
  expect(status, `${output}\n${rationale}`).toBe(exit);
});
