import { plainTable } from '../output/bench-tables.js';
import type { Answer } from './corpus-answers.js';

const categories = ['agrees', 'refused', 'not comparable', 'disagrees'] as const;

export interface Judgement {
  readonly category: (typeof categories)[number];
  readonly reason?: string | undefined;
}

/** Both answers for a model. Synod is not run if TLC has no verdict. */
export interface Comparison extends Judgement {
  readonly name: string;
  readonly own: Answer | undefined;
  readonly tlc: Answer;
}

/**
 * Compares Synod's answer with TLC's.
 *
 * @param incomparable the reason why the answers may legitimately differ. It never excuses a crash or a hang.
 */
export function judge(own: Answer | undefined, tlc: Answer, incomparable?: string): Judgement {
  if (own === undefined || tlc.verdict === undefined) {
    return { category: 'not comparable', reason: `TLC: ${tlc.why}` };
  }
  const difference = differenceOf(own, tlc);
  if (difference === undefined) return { category: 'agrees' };
  if (own.isRefusal === true) return { category: 'refused', reason: own.why };
  if (incomparable !== undefined && own.verdict !== undefined) {
    return { category: 'not comparable', reason: `${incomparable} (${difference})` };
  }
  return { category: 'disagrees', reason: difference };
}

function differenceOf(own: Answer, tlc: Answer): string | undefined {
  // TLC reports a violated `PROPERTY []P` as an invariant.
  const isSameViolation = tlc.violated !== undefined && own.violated === tlc.violated;
  if (own.verdict !== tlc.verdict && !isSameViolation) {
    const falsePass = own.verdict === 'holds' ? 'false pass: ' : '';
    return `${falsePass}Synod: ${describe(own)}; TLC: ${describe(tlc)}`;
  }
  if (own.verdict !== 'holds') return undefined;
  if (own.distinct !== tlc.distinct) return `Synod: ${own.distinct} distinct states; TLC: ${tlc.distinct}`;
  // For a model without states, some releases of TLC report depth 1 and others 0.
  if (own.distinct !== 0 && own.depth !== tlc.depth) return `Synod: depth ${own.depth}; TLC: ${tlc.depth}`;
  return undefined;
}

function describe({ verdict, why }: Answer): string {
  return [verdict, why].filter((part) => part !== undefined).join(': ');
}

/** Formats a table of all models, the reasons by category, and the tally. */
export function formatReport(all: readonly Comparison[]): string {
  const heads = ['model', 'distinct', 'depth', 'verdict', 'synod, s', 'TLC, s', 'ratio', ''];
  const groups = categories.map((category) => ({
    category,
    models: all.filter((one) => one.category === category),
  }));
  const reasons = groups
    .filter(({ category, models }) => category !== 'agrees' && models.length > 0)
    .map(({ category, models }) =>
      [`${category}:`, ...models.map(({ name, reason }) => `  ${name}: ${reason}`)].join('\n'),
    );
  const tally = groups.map(({ category, models }) => `${category} ${models.length}`).join(', ');
  const table = plainTable(heads, all.map(cellsOf));
  return [table, ...reasons, `${all.length} models: ${tally}\n${speedSummary(all)}`].join('\n\n');
}

function cellsOf(comparison: Comparison): readonly string[] {
  const { name, own, tlc, category } = comparison;
  const both = (key: 'distinct' | 'depth' | 'verdict'): string =>
    own?.[key] === tlc[key] ? `${tlc[key] ?? ''}` : `${own?.[key] ?? '?'} (TLC: ${tlc[key] ?? '?'})`;
  return [
    name,
    both('distinct'),
    both('depth'),
    both('verdict'),
    own?.seconds.toFixed(2) ?? '',
    tlc.seconds.toFixed(2),
    speedUp(comparison)?.toFixed(1) ?? '',
    category === 'agrees' ? '' : category.toUpperCase(),
  ];
}

function speedUp({ own, tlc, category }: Comparison): number | undefined {
  return own !== undefined && category === 'agrees' ? tlc.seconds / own.seconds : undefined;
}

function speedSummary(all: readonly Comparison[]): string {
  const ratios = all.flatMap((one) => speedUp(one) ?? []).toSorted((one, other) => one - other);
  const median = ratios[Math.floor(ratios.length / 2)];
  const slower = ratios.filter((ratio) => ratio < 1).length;
  return `${slower} slower than TLC; the median is ${median?.toFixed(1) ?? '?'} times as fast`;
}
