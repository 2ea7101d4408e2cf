import { expect, it } from 'vitest';
import type { ExploreFlags } from '../../src/checker/explore/flags.js';
import { explore } from './in-process.js';

const definitions = String.raw`Init == x = 0
Next == x' = (x + 1) % 3
Exits == Next /\ TLCSet("exit", TRUE)
Low == x < 9
Top == x = 2`;

it.each<[string, string, Partial<ExploreFlags>, number]>([
  ['exit', 'INIT Init NEXT Exits', {}, 0],
  ['simulation', 'INIT Init NEXT Next', { simulate: true, walks: 2 }, 0],
  ['option', 'INIT Init NEXT Next', { check: { invariants: false, refinement: true } }, 0],
  ['option', 'INIT Init NEXT Next', { until: 'Top' }, 0],
  ['undecided', 'INIT Init NEXT Next', { limit: 1 }, 2],
])(
  'an invariant that is not checked (%s) is named, and is not listed as checked',
  async (cause, model, flags, status) => {
    const cfg = `${model} INVARIANT Low`;
    const text = await explore(definitions, cfg, flags);
    expect(text.status).toBe(status);
    expect(text.stdout).toMatch(/^not checked: invariant Low\b/m);
    expect(text.stdout).not.toMatch(/^ {2}checked .*Low/m);
    const { checked, unchecked } = JSON.parse(
      (await explore(definitions, cfg, { ...flags, json: true })).stdout,
    );
    expect(checked.invariants).toEqual([]);
    expect(unchecked[0]).toEqual({
      kind: 'invariant',
      name: 'Low',
      status: cause === 'undecided' ? cause : 'waived',
      reason: expect.any(String),
    });
  },
);

it('does not pass an incomplete search, even if the cfg file lists no check', async () => {
  const { status, stdout } = await explore(definitions, 'INIT Init NEXT Next CHECK_DEADLOCK FALSE', {
    limit: 1,
  });
  expect([status, stdout]).toEqual([2, expect.stringContaining('not checked: the state space')]);
});

it('names the assumptions that follow a false one', async () => {
  const assumptions = 'ASSUME A == TRUE\nASSUME B == FALSE\nASSUME C == TRUE';
  const { status, stdout } = await explore(`${definitions}\n${assumptions}`, 'INIT Init NEXT Next');
  expect([status, stdout]).toEqual([1, expect.stringContaining('not checked: assumption C:')]);
});

it.each<[Partial<ExploreFlags>, string]>([
  [{}, '  violated invariants Top\n  time'],
  [{ continue: true }, '  violated invariants Top\n  checked  invariants Low; deadlock\n'],
  [{ simulate: true }, '  violated invariants Top\n  sampled  invariants Low; deadlock\n'],
])('the summary lists a violated check apart from the others (%j)', async (flags, rows) => {
  const cfg = 'INIT Init NEXT Next INVARIANTS Low Top';
  expect((await explore(definitions, cfg, flags)).stdout).toContain(rows);
});
