import { type Formula, isSamePath, type Local } from '../ir/formula.js';
import { arrayCode, type CodeWriter } from './writer.js';

/** The body of `[x \in S |-> e]` is `base[x]`, unless x is one of `points`, is in one of `sets`, or is new. */
interface Patch {
  readonly base: Formula;
  readonly points: readonly Formula[];
  readonly sets: readonly Formula[];
}

/**
 * Recognizes a constructor that copies most of another function, such as `[x \in S |-> IF x = k THEN v ELSE f[x]]`.
 * Returns the code of the `patch` argument of `patchedFunction`.
 */
export function patchCode(w: CodeWriter, { bounds, body }: Formula<'function'>): string | undefined {
  const [local, second] = bounds.flatMap(({ locals }) => locals);
  if (!w.isIncremental || second !== undefined || bounds[0]?.tuple === true || w.analysis.hasEffects(body))
    return undefined;
  const patch = patchOf(w, body, local as Local);
  if (patch === undefined) return undefined;
  return w.function([], (inner) => {
    const list = (formulas: readonly Formula[]): string =>
      arrayCode(formulas.map((item) => inner.value(item)));
    return arrayCode([inner.value(patch.base), list(patch.points), list(patch.sets)]);
  });
}

function patchOf(w: CodeWriter, body: Formula, local: Local): Patch | undefined {
  const isArgument = (formula: Formula): boolean => formula.op === 'local' && formula.local === local;
  const isInvariant = (formula: Formula): boolean => !w.analysis.free(formula).has(local);
  if (body.op === 'apply' && isArgument(body.argument) && isInvariant(body.function))
    return { base: body.function, points: [], sets: [] };
  if (body.op !== 'if' || body.condition.op !== 'builtin') return undefined;
  const { name, arguments: operands } = body.condition;
  const isEquality = name === '=' || name === '#';
  if (!isEquality && name !== '\\in' && name !== '\\notin') return undefined;
  const [left, right] = operands as [Formula, Formula];
  const other = isArgument(left) ? right : isEquality && isArgument(right) ? left : undefined;
  if (other === undefined || !isInvariant(other)) return undefined;
  const branches = [body.consequent, body.alternative].map((branch) => patchOf(w, branch, local));
  const [inside, outside] = name === '=' || name === '\\in' ? branches : branches.toReversed();
  if (isEquality) return outside && { ...outside, points: [...outside.points, other] };
  if (inside !== undefined && isDomainOf(other, inside.base)) return inside;
  return outside && { ...outside, sets: [...outside.sets, other] };
}

function isDomainOf(set: Formula, f: Formula): boolean {
  return set.op === 'builtin' && set.name === 'DOMAIN' && isSamePath(set.arguments[0] as Formula, f);
}
