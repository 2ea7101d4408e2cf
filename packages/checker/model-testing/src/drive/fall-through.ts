import type { DriveContext, RunOutcome } from './run.js';

/**
 * Whether a failure shows only that the adapter has no branch for an action. The generated types omit an action that no
 * state enables, so a correct adapter may ignore it, or take it for the action of its last branch.
 *
 * No request can tell that from a last branch that implements the forbidden action, so the evidence is the source of
 * `step`. If it is not understood, the failure stands.
 */
export function fallsThrough(
  { adapter, labels, neverEnabled }: DriveContext,
  { failed }: RunOutcome,
): boolean {
  if (failed?.kind !== 'not-allowed' || failed.label === undefined) return false;
  const { action } = failed.label;
  const known = labels.filter((label) => !neverEnabled.has(label)).map((label) => label.action);
  if (known.includes(action)) return false;
  const branches = readBranches(adapter.step.toString());
  if (branches === undefined || branches.names.has(action)) return false;
  // If every known action has its own branch, any further code is there for a forbidden one.
  return known.some((name) => !branches.names.has(name)) || endsWithBranches(branches.outline);
}

const stringOrComment = /((["'`])(?:\\.|(?!\2)[^\\])*\2)|\/\/[^\n]*|\/\*.*?\*\//gs;
const firstParameter = /^[\w\s]*\(\s*(\w+)\s*[,)]/;

/**
 * The names that a function compares its first parameter with, and its source with each comparison replaced by `@`.
 * Undefined if it uses the parameter in any other way, such as passing it on.
 */
function readBranches(source: string): { names: ReadonlySet<string>; outline: string } | undefined {
  const code = source.replace(stringOrComment, '$1');
  const [head, parameter] = firstParameter.exec(code) ?? [];
  if (head === undefined) return undefined;
  const comparison = new RegExp(
    String.raw`\b(?:${parameter}\s*[=!]==?|case)\s*["'](\w+)["'](?=\s*[):?|])`,
    'g',
  );
  const outline = code
    .slice(head.length)
    .replace(comparison, (match) => (match.includes('!') ? '!@' : '@'))
    // A template may use the parameter.
    .replace(stringOrComment, (text) => (text.startsWith('`') ? text : '""'))
    .replace(new RegExp(String.raw`\bswitch\s*\(${parameter}\)`, 'g'), 'if (@)')
    // What remains of `action satisfies 'Name'`.
    .replace(new RegExp(String.raw`(?<=[;{}]|default:)\s*${parameter}\s*;`, 'g'), '');
  if (new RegExp(String.raw`\b(?:${parameter}|arguments|case)\b`).test(outline)) return undefined;
  return { names: new Set(Array.from(code.matchAll(comparison), ([, name]) => name as string)), outline };
}

/** Whether nothing runs once every comparison has failed. */
function endsWithBranches(outline: string): boolean {
  if (/\bdefault\s*:(?!\s*(?:break;?\s*)?\})/.test(outline)) return false;
  let rest = outline.replace(stringOrComment, '""').replace(/^[^@]*(?=if\s*\(@)/, '');
  const innermostBlock = /\{[^{}]*\}/;
  while (innermostBlock.test(rest)) rest = rest.replace(innermostBlock, '§');
  const branch = /(?:else\s+)?if\s*\([@|\s]+\)\s*(?:§|[^;\n}]+;?)/g;
  return /^\s*(?:return true;?\s*)?\}$/.test(rest.replace(branch, ''));
}
