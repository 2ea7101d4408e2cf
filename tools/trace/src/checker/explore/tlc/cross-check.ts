// TLC's releases have defects that hide violations, such as a wrong value of ENABLED or of EXCEPT. Most of them show in the
// first states of a model, so Synod searches those itself before it lets a run pass.
import type { Check } from '@synod/checklist/internal';
import { usedBuiltins } from '@synod/compiler/internal';
import { findTlcDefect, needsJavaOverride } from '@synod/compiler/node/internal';
import { type Job, type PhaseResults, runPhases } from '@synod/explorer/internal';
import { formatError } from '@synod/tla';
import { limitOf, thousands } from '@synod/tla/internal';
import { failed } from './failure.js';
import { needsOneThread } from './limits.js';

type Doubt = NonNullable<PhaseResults['doubts']>[number];

const maxStates = 100_000;
const maxDurationMs = 60_000;
/** The time that it gets even if `--timeout` has nearly passed. */
const minDurationMs = 10_000;

const doubt = (check: Check, defect: string): Doubt => ({
  ...check,
  waiver: 'tlc-defect',
  reason: `${defect}, and Synod's own search did not confirm the pass. Run without --engine tlc`,
});

/**
 * @param passed the results of a run in which TLC found that every check holds
 * @param version that of TLC
 * @returns those results, unless Synod's search contradicts them
 */
export async function crossCheck(job: Job, passed: PhaseResults, version = ''): Promise<PhaseResults> {
  const results = await compare(job, passed);
  const [gap] = results.doubts?.filter(({ waiver }) => waiver === 'beyond-cross-check') ?? [];
  if (gap === undefined) return results;
  const defect = findTlcDefect(job.model.lowered, version);
  const missed = `TLC ${version} can miss a violation of liveness, unlike builds of 1.8.0 since December 2026`;
  const temporal = version < '2026.11.28' ? job.model.unchecked : [];
  const doubts = [
    gap,
    ...(defect === undefined ? [] : [doubt({ kind: 'search', name: 'the search of TLC' }, defect)]),
    ...temporal.map(({ name }) => doubt({ kind: 'property', name }, missed)),
  ];
  return { ...results, doubts };
}

async function compare(job: Job, passed: PhaseResults): Promise<PhaseResults> {
  // These operators may write files or run commands, which must not happen twice.
  if (
    usedBuiltins(job.model.lowered).some(
      ({ name }) => needsJavaOverride(name) && !name.endsWith('JsonDeserialize'),
    )
  )
    return unconfirmed(passed, 'the cross-check', 'Synod cannot repeat a search that has side effects');
  const now = performance.now();
  const remainingMs = (job.deadline ?? Number.POSITIVE_INFINITY) - now;
  const own = await runPhases({
    ...job,
    deadline: now + Math.max(minDurationMs, Math.min(maxDurationMs, remainingMs)),
    options: { signal: job.options.signal, workers: 1, maxStates },
  });
  const { outcome, search } = own;
  // TLC changes a JSON number that is no 32-bit integer.
  if (outcome.type === 'error' && limitOf(outcome.error)?.kind === 'integer') return own;
  if (outcome.type === 'error' && outcome.assertion === undefined)
    return warned(
      withEvidenceOf(own, passed),
      `TLC accepts what Synod cannot evaluate: ${formatError(outcome.error)}`,
    );
  if ('path' in outcome)
    return warned(own, `${passed.search.externalEngine} missed this violation, which Synod's search found`);
  const endedWith = (ending: PhaseResults['search']['ending']): PhaseResults => ({
    ...passed,
    search: { ...passed.search, ending },
    outcome: ending,
  });
  if (job.options.signal?.aborted === true) return endedWith({ type: 'cancelled' });
  const { distinct } = passed.search;
  if (search.distinct <= distinct || !hasExactCount(job)) return withEvidenceOf(own, passed);
  const difference = `TLC found ${thousands(distinct)} distinct states, but Synod finds at least ${thousands(search.distinct)}`;
  if (outcome.type === 'complete')
    return warned(own, `${difference}, so this is the result of Synod's search`);
  return endedWith(failed(difference));
}

/** Adds to TLC's results what Synod's search found out about vacuity, and lists what that search did not confirm. */
function withEvidenceOf({ outcome, search, liveness }: PhaseResults, passed: PhaseResults): PhaseResults {
  const remedy = 'run without --engine tlc to confirm it';
  if (outcome.type !== 'complete')
    return unconfirmed(
      passed,
      `the states beyond Synod's cross-check of the first ${thousands(Math.min(search.distinct, maxStates))}`,
      remedy,
    );
  const results = {
    ...passed,
    search: {
      ...passed.search,
      witnessed: search.witnessed,
      ...(search.furthest && { furthest: search.furthest }),
      ...(search.highest && { highest: search.highest }),
      possible: search.left === undefined ? search.possible : undefined,
    },
    liveness: passed.liveness && { ...passed.liveness, fairBehaviours: liveness?.fairBehaviours },
  };
  const [open] = liveness?.undecided ?? [];
  return open === undefined
    ? results
    : unconfirmed(results, 'the cross-check of the temporal properties', open.reason);
}

function unconfirmed(passed: PhaseResults, name: string, detail: string): PhaseResults {
  const reason = `the result rests on ${passed.search.externalEngine} alone, and TLC's releases have known defects that hide violations; ${detail}`;
  return { ...passed, doubts: [{ kind: 'comparison', name, waiver: 'beyond-cross-check', reason }] };
}

function warned(results: PhaseResults, warning: string): PhaseResults {
  const { search } = results;
  return { ...results, search: { ...search, warnings: [...(search.warnings ?? []), warning] } };
}

/** Whether the number of distinct states is independent of the order of the search, and of chance. */
function hasExactCount(job: Job): boolean {
  const { view, symmetry } = job.config;
  const isRandom = usedBuiltins(job.model.lowered).some(({ name }) => /^(?:Random|JavaTime)/.test(name));
  return view === undefined && symmetry === undefined && !isRandom && !needsOneThread(job);
}
