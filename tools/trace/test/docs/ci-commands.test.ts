import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root, synod, withFolder } from '../synod.js';

// Another test keeps conformance.yml equal to the workflow of `synod init`, and action.full.test.ts covers the action.
const aboutCi = [
  'docs/check/ci.md',
  'docs/check/agents.md',
  'docs/reference/ci-details.md',
  'examples/ci/README.md',
  'examples/ci/conformance.yml',
];
const manual = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.md'))
  .map((name) => `docs/${name}`);

/** The commands in a file that validate against the reader's own specification, with their continuation lines. */
function commandsIn(file: string): readonly string[] {
  const text = readFileSync(join(root, file), 'utf8').replaceAll(/\\?\n +(?=--)/g, ' ');
  return text.match(/synod (?:check|validate) [^`\n]*--spec [^`\n]*/g) ?? [];
}

// Readers take `check`, or a command with --strict, for the one to use in CI, on whichever page it is.
const recommended = new Set([
  ...aboutCi.flatMap(commandsIn),
  ...['README.md', ...manual].flatMap(commandsIn).filter((command) => /^synod check|--strict/.test(command)),
]);

const gate = `---- MODULE Gate ----
EXTENDS Naturals
VARIABLE n
Init == n = 0
Next == n' = n + 1
Inv == n <= 3
====`;

it.each(aboutCi)('%s recommends a command', (file) => {
  expect(commandsIn(file)).not.toEqual([]);
});

it.each([...recommended])('fails on a violated invariant with the options of: %s', (command) =>
  withFolder(async (cwd) => {
    const [, name = ''] = command.split(' ');
    const options = command.match(/--(?:strict|(?:no-)?invariants|together|json)\b/g) ?? [];
    writeFileSync(join(cwd, 'Gate.tla'), gate);
    writeFileSync(join(cwd, 'Gate.cfg'), 'INIT Init NEXT Next INVARIANT Inv');
    const exitCodeAfter = async (steps: number): Promise<number | null> => {
      const trace = `{"trace":1,"spec":"Gate"}\n${'{"action":"Next"}\n'.repeat(steps)}`;
      writeFileSync(join(cwd, 'trace.ndjson'), trace);
      return (await synod([name, 'trace.ndjson', '--spec', 'Gate.tla', ...options], { cwd })).status;
    };
    expect(name).toBe('check');
    expect(await exitCodeAfter(3)).toBe(0);
    expect(await exitCodeAfter(4)).toBe(1);
  }),
);
