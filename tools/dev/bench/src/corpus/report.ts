import { plainTable } from '../output/tables.js';
import type { CheckerResult } from './checkers.js';

const categories = ['agrees', 'unsupported', 'not comparable', 'disagrees'] as const;

export interface Classification {
  readonly category: (typeof categories)[number];
  readonly reason?: string | undefined;
}

/** The results of both checkers for a model. Synod is not run if TLC has no verdict. */
export interface Comparison extends Classification {
  readonly name: string;
  readonly synod: CheckerResult | undefined;
  readonly tlc: CheckerResult;
}

/**
 * Compares Synod's result with TLC's.
 *
 * @param incomparable the reason why the results may legitimately differ; a crash or a hang still counts as a disagreement
 */
export function classify(
  synod: CheckerResult | undefined,
  tlc: CheckerResult,
  incomparable?: string,
): Classification {
  if (synod === undefined || tlc.verdict === undefined) {
    return { category: 'not comparable', reason: `TLC: ${tlc.reason}` };
  }
  const difference = findDifference(synod, tlc);
  if (difference === undefined) return { category: 'agrees' };
  if (synod.isUnsupported === true) return { category: 'unsupported', reason: synod.reason };
  if (incomparable !== undefined && synod.verdict !== undefined) {
    return { category: 'not comparable', reason: `${incomparable} (${difference})` };
  }
  return { category: 'disagrees', reason: difference };
}

/**
 * If the checkers disagree about a property under SYMMETRY, TLC's verdict without the symmetry is the reference for
 * Synod's verdict with it.
 *
 * @param runUnreduced runs TLC without the symmetry; it returns undefined if the model has none
 */
export async function recheckedWithoutSymmetry(
  comparison: Comparison,
  runUnreduced: () => Promise<CheckerResult | undefined>,
): Promise<Comparison> {
  const { name, synod, tlc, category } = comparison;
  if (category !== 'disagrees' || ![synod?.verdict, tlc.verdict].includes('property')) return comparison;
  const reference = await runUnreduced();
  if (reference?.verdict === undefined || reference.verdict !== synod?.verdict) return comparison;
  return { name: `${name} (TLC without symmetry)`, synod, tlc: reference, category: 'agrees' };
}

function findDifference(synod: CheckerResult, tlc: CheckerResult): string | undefined {
  // TLC reports a violated `PROPERTY []P` as an invariant.
  const isSameViolation = tlc.violated !== undefined && synod.violated === tlc.violated;
  if (synod.verdict !== tlc.verdict && !isSameViolation) {
    const falsePass = synod.verdict === 'holds' ? 'false pass: ' : '';
    return `${falsePass}Synod: ${describe(synod)}; TLC: ${describe(tlc)}`;
  }
  if (synod.verdict !== 'holds') return undefined;
  if (synod.distinct !== tlc.distinct)
    return `Synod: ${synod.distinct} distinct states; TLC: ${tlc.distinct}`;
  // For a model without states, some releases of TLC report depth 1 and others 0.
  if (synod.distinct !== 0 && synod.depth !== tlc.depth)
    return `Synod: depth ${synod.depth}; TLC: ${tlc.depth}`;
  return undefined;
}

function describe({ verdict, reason }: CheckerResult): string {
  return [verdict, reason].filter((part) => part !== undefined).join(': ');
}

/** Formats a table of all models, the reasons by category, and the tally. */
export function formatReport(comparisons: readonly Comparison[]): string {
  const headings = ['model', 'distinct', 'depth', 'verdict', 'Synod (s)', 'TLC (s)', 'speedup', ''];
  const groups = categories.map((category) => ({
    category,
    models: comparisons.filter((comparison) => comparison.category === category),
  }));
  const reasons = groups
    .filter(({ category, models }) => category !== 'agrees' && models.length > 0)
    .map(({ category, models }) =>
      [`${category}:`, ...models.map(({ name, reason }) => `  ${name}: ${reason}`)].join('\n'),
    );
  const tally = groups.map(({ category, models }) => `${category} ${models.length}`).join(', ');
  const table = plainTable(headings, comparisons.map(rowCells));
  return [table, ...reasons, `${comparisons.length} models: ${tally}\n${speedSummary(comparisons)}`].join(
    '\n\n',
  );
}

function rowCells(comparison: Comparison): readonly string[] {
  const { name, synod, tlc, category } = comparison;
  const both = (key: 'distinct' | 'depth' | 'verdict'): string =>
    synod?.[key] === tlc[key] ? `${tlc[key] ?? ''}` : `${synod?.[key] ?? '?'} (TLC: ${tlc[key] ?? '?'})`;
  return [
    name,
    both('distinct'),
    both('depth'),
    both('verdict'),
    synod?.seconds.toFixed(2) ?? '',
    tlc.seconds.toFixed(2),
    speedup(comparison)?.toFixed(1) ?? '',
    category === 'agrees' ? '' : category.toUpperCase(),
  ];
}

function speedup({ synod, tlc, category }: Comparison): number | undefined {
  return synod !== undefined && category === 'agrees' ? tlc.seconds / synod.seconds : undefined;
}

function speedSummary(comparisons: readonly Comparison[]): string {
  const ratios = comparisons.flatMap((comparison) => speedup(comparison) ?? []).toSorted((a, b) => a - b);
  const median = ratios[Math.floor(ratios.length / 2)];
  const slower = ratios.filter((ratio) => ratio < 1).length;
  return `${slower} slower than TLC; median speedup ${median?.toFixed(1) ?? '?'}x`;
}
