import { existsSync, realpathSync } from 'node:fs';
import type { Formula } from '@synod/compiler';
import { builtin, isImplementedModule, type Theorem } from '@synod/compiler/internal';
import { InputError } from '@synod/tla';
import { bundledFile } from '@synod/tla/node/internal';
import type { Source } from './diagnose.js';
import type { ProveOptions } from './options.js';

/** A theorem to prove, with its name and its statement as one line of text. */
export interface Task extends Omit<Theorem, 'name'> {
  readonly name: string;
  readonly statement: string;
}

/** TLA+ text without its comments and line breaks. */
export const oneLine = (text: string): string =>
  text
    .replaceAll(/\(\*[^]*?\*\)|\\\*.*/g, '')
    .replaceAll(/\s+/g, ' ')
    .trim();

export function taskOf(theorem: Theorem): Task {
  const statement = oneLine(theorem.span.text).replace(/^\w+ (?:\w+ ?== ?)?/, '');
  const prefix = theorem.extended === undefined ? '' : `${theorem.extended}!`;
  return { ...theorem, name: theorem.name ?? `${prefix}line ${theorem.span.line}`, statement };
}

/** Synod's own modules and TLAPS's libraries have their proofs elsewhere, even in a directory of `libraries`. */
async function isOwn({ extended, span }: Theorem): Promise<boolean> {
  if (extended === undefined) return true;
  const bundled = bundledFile(`${extended}.tla`);
  const isBundled =
    bundled !== undefined && existsSync(span.file) && realpathSync(span.file) === realpathSync(bundled);
  return !isBundled && !(await isImplementedModule(extended));
}

/** Returns a task for each selected theorem, or for each requested invariant. @throws InputError for an unknown name */
export async function selectTasks(
  { theory, root, modules }: Source,
  options: ProveOptions,
): Promise<readonly Task[]> {
  const place = { file: modules.get(root)?.file };
  const { invariants, theorems: names } = options;
  if (invariants === undefined) {
    const all: Task[] = [];
    for (const theorem of theory.theorems) if (await isOwn(theorem)) all.push(taskOf(theorem));
    const unknown = names?.find((name) => !all.some((task) => task.name === name));
    if (unknown !== undefined) {
      const available = all.map(({ name }) => name).join(', ') || 'none';
      throw new InputError(
        'tla-unknown-name',
        `${root} has no theorem ${unknown}; its theorems are: ${available}`,
        place,
      );
    }
    return all.filter(({ name }) => names?.includes(name) ?? true);
  }
  const lookUp = async (name: string): Promise<Formula> => {
    if (!name.includes('!') && !theory.definitions.includes(name))
      throw new InputError('tla-unknown-name', `${root} has no definition ${name} without parameters`, place);
    const formula = await theory.parse(name);
    return formula.op === 'call'
      ? { ...formula, span: { ...formula.definition.body.span, text: name } }
      : formula;
  };
  const { definitions } = theory;
  const specificationName =
    options.specification ??
    (definitions.includes('Spec') ? 'Spec' : definitions.find((name) => name.endsWith('Spec')));
  const usesInitAndNext =
    specificationName === undefined && definitions.includes('Init') && definitions.includes('Next');
  const specification = usesInitAndNext
    ? `Init /\\ [][Next]_<<${theory.variables.join(', ')}>>`
    : (specificationName ?? 'Spec');
  const premise = usesInitAndNext ? await theory.parse(specification) : await lookUp(specification);
  const tasks: Task[] = [];
  for (const name of invariants) {
    const invariant = await lookUp(name);
    const { span } = invariant;
    if (theory.analysis.isTemporal(invariant) || theory.analysis.reads(invariant).next.size > 0)
      throw new InputError('tla-level', `${name} is not a state predicate; state it as a THEOREM instead`, {
        file: span.file,
        line: span.line,
      });
    const formula = builtin('=>', [premise, { op: 'always', of: invariant, span }], span);
    tasks.push({
      name,
      span,
      statement: `${specification} => []${name}`,
      isSequent: false,
      lower: () => formula,
    });
  }
  return tasks;
}
