import type { Check, Unchecked } from './check.js';
import { type FrontEnd, isDoubt, raisedBy } from './doubts.js';

/** `invariant TypeOK`, `deadlock`, `SYMMETRY Perms` or `the assumption on line 4`. */
export function describeCheck({ kind, name }: Check): string {
  return kind === 'cfg' || name === kind || name.startsWith('the ') ? name : `${kind} ${name}`;
}

/** One line per distinct remark, or other reason for which a check is open. Every front end prints these beside its verdict. */
export function uncheckedLines(unchecked: readonly Unchecked[]): readonly string[] {
  const groups = Map.groupBy(unchecked, (check) => `${labelOf(check)}: ${check.reason}`);
  return Array.from(groups.values(), (group) => {
    const [first] = group as [Unchecked];
    const checks = [...new Set(group.map(describeCheck))];
    const line = `${labelOf(first)}: ${checks.join(', ')}: ${first.reason}`;
    const remedy = howToAllow(first, checks.length === 1);
    return remedy === undefined ? line : `${line.replace(/\.$/, '')}. ${remedy}`;
  });
}

function labelOf({ waiver, deniedWaiver, status }: Unchecked): string {
  if (waiver === undefined) return 'not checked';
  const kind = isDoubt(waiver) ? 'doubt' : 'warning';
  if (deniedWaiver !== undefined) return `denied ${kind} ${waiver}`;
  return `${kind === 'doubt' && status === 'waived' ? 'allowed' : kind} ${waiver}`;
}

const definitions: ReadonlySet<Check['kind']> = new Set([
  'invariant',
  'property',
  'action',
  'theorem',
  'formula',
]);

/** The text to paste in order to accept a doubt. Undefined for anything else. */
function howToAllow(
  { kind, name, status, waiver, deniedWaiver }: Unchecked,
  isAlone: boolean,
): string | undefined {
  if (!isDoubt(waiver) || status === 'waived' || deniedWaiver !== undefined) return undefined;
  const isNarrow = isAlone && definitions.has(kind) && /^[\w!]+$/.test(name);
  const allowance = isNarrow ? `${waiver} ${name}` : waiver;
  const flag = `--allow ${isNarrow ? `'${allowance}'` : allowance}`;
  const option = `allow: ['${allowance}']`;
  const isRaisedBy = (...frontEnds: FrontEnd[]): boolean =>
    frontEnds.some((one) => raisedBy[one].includes(waiver));
  if (isRaisedBy('model', 'proof', 'equivalence'))
    return `To accept this, add to the cfg file: \\* synod: allow ${allowance}`;
  if (isRaisedBy('trace', 'history', 'conform'))
    return `To accept this, pass ${flag} (in the library, ${option})`;
  return `To accept this, pass ${isRaisedBy('schedules') ? option : flag}`;
}
