import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { synod, withFolder } from '../synod.js';

const counter = String.raw`---- MODULE Counter ----
EXTENDS Naturals
VARIABLE n
Unfair == n = 0 /\ [][n' = n + 1]_n
Fair == Unfair /\ WF_n(n' = n + 1)
Bound == n < 2
StaysZero == n = 0 => [](n = 0)
Moves == <>(n = 1)
====`;

it.each([
  ['Unfair', 'StaysZero', 1, []],
  ['Fair', 'StaysZero', 1, []],
  ['Fair', 'Moves', 2, ['no-fair-behaviour']],
])('under a constraint, %s and %s exit with %i and the remarks %j', (spec, property, exitCode, waivers) =>
  withFolder(async (dir) => {
    writeFileSync(join(dir, 'Counter.tla'), counter);
    writeFileSync(join(dir, 'Counter.cfg'), `SPECIFICATION ${spec} CONSTRAINT Bound PROPERTY ${property}`);
    const result = JSON.parse((await synod(['explore', 'Counter.tla', '--json'], { cwd: dir })).stdout);
    const waived = result.unchecked.flatMap(({ waiver }: { waiver?: string }) => waiver ?? []);
    expect([result.exitCode, waived]).toEqual([exitCode, waivers]);
  }),
);
