import type { Config } from '@synod/tla';
import { checkLevels } from './level/check.js';
import { describeLevel } from './level/rules.js';
import { catchStackOverflow, errorAt } from './parse/errors.js';
import { parseStandaloneExpression } from './parse/standalone-expression.js';
import type { Module, Unit } from './parse/syntax.js';
import { link } from './resolve/link.js';
import type { Modules } from './resolve/load-modules.js';
import { type DefinitionEntity, newDefinition } from './resolve/scope.js';

/** An expression that is in no module, such as the value of an option. */
interface UserExpression {
  readonly text: string;
  /** Takes the place of the file name in locations. */
  readonly label: string;
  /** 0 for a constant, 1 if it may read a state, 2 if it may read the next one, and 3 if it may be temporal. */
  readonly maxLevel: 0 | 1 | 2 | 3;
}

const levelRemedies = {
  1: 'a variable has a value only in a state; to find a state, use "synod explore --until"',
  2: 'write it without primes, or list `[][A]_vars` under PROPERTY in the cfg file',
  3: 'define it in the module, and list it under PROPERTY in the cfg file',
} as const;

/**
 * Adds a definition of an expression to the root module, unless the expression is the name of one. The definition is
 * named by its text, so reports show the expression, and no module can refer to it.
 *
 * @throws InputError if the text is not one valid expression of at most the given level
 */
export function defineExpression(
  { modules, root, config }: { readonly modules: Modules; readonly root: string; readonly config: Config },
  { text, label, maxLevel }: UserExpression,
): { readonly modules: Modules; readonly name: string; readonly level: number } {
  const module = modules.get(root) as Module;
  const { body, recursive } = parseStandaloneExpression(text, label, module);
  // A single word may be declared already, for example as a variable.
  const name = /^[\p{L}\w!]+$/u.test(text) ? `(${text})` : text;
  const unit: Unit = { ...newDefinition(name, body, [], body.span), local: false, documentation: '' };
  const others = module.units.filter((other) => other.type !== 'definition' || other.name !== name);
  const extended = new Map(modules).set(root, {
    ...module,
    units: [...others, unit],
    recursive: [...module.recursive, ...recursive],
  });
  const linked = link(extended, root, config);
  const { names } = linked.scope;
  const level = catchStackOverflow({ file: module.file }, () =>
    checkLevels(linked)(names.get(name) as DefinitionEntity),
  );
  if (level !== 0 && level > maxLevel) {
    const message = `expected ${describeLevel(maxLevel)}, got ${describeLevel(level)}: ${levelRemedies[level]}`;
    throw errorAt(body.span, message, 'tla-level');
  }
  const isDefined = name !== text && names.get(text)?.type === 'definition';
  return isDefined ? { modules, name: text, level } : { modules: extended, name, level };
}
