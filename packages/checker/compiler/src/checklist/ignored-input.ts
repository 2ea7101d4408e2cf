// Finds what the files of a model ask for, but TLC silently ignores.
import { remarkOn, type Unchecked } from '@synod/checklist/internal';
import { type Config, InputError, modelValue } from '@synod/tla';
import { findAlgorithm } from '../parse/pluscal.js';
import { link } from '../resolve/link.js';
import type { Modules } from '../resolve/load-modules.js';
import { namesIn } from '../resolve/lookup.js';
import { hasTarget } from '../resolve/override.js';
import type { Scope } from '../resolve/scope.js';
import { instanceAssumptions } from './assumptions.js';

/** Every trace of a batch gets a checklist of its own. */
const findings = new WeakMap<Modules, WeakMap<Config, readonly Unchecked[]>>();

/** `checklistFor` has no deadline, so a caller with one evaluates the ASSUMEs ahead, by calling this. */
export function findIgnoredInput(modules: Modules, root: string, config: Config): readonly Unchecked[] {
  const byConfig = findings.getOrInsertComputed(modules, () => new WeakMap<Config, readonly Unchecked[]>());
  return byConfig.getOrInsertComputed(config, () => {
    try {
      const { scope } = link(modules, root, config);
      return [...unevaluatedAssumptions(modules, root, config), ...unusedOverrides(scope, config)];
    } catch (error) {
      // The cfg file of an exported graph may be that of another module, which its front end reports.
      if (error instanceof InputError) return [];
      throw error;
    }
  });
}

/** The false ones are among the assumptions of the compiled model. */
function unevaluatedAssumptions(modules: Modules, root: string, config: Config): readonly Unchecked[] {
  return instanceAssumptions(modules, root, config).flatMap(({ name, truth }): readonly Unchecked[] => {
    if (typeof truth === 'boolean') return [];
    const check = { kind: 'assumption', name } as const;
    if (truth instanceof RangeError)
      return [{ ...check, status: 'undecided', reason: `${truth.message}. Use smaller constants` }];
    // After its colon, an error advises to bound the formula, which would weaken the other module's ASSUME.
    const [cause] = (typeof truth === 'string' ? truth : truth.message).split(': ', 1);
    return [
      remarkOn(check, 'unevaluated-assumption', `${cause}. TLC ignores it too, so make sure that it holds`),
    ];
  });
}

function unusedOverrides(root: Scope, config: Config): readonly Unchecked[] {
  // `a = a` only declares a model value.
  const assigned = Object.keys(config.constants).filter(
    (name) => config.constants[name] !== modelValue(name),
  );
  const replaced = config.substitutions
    .filter(({ module }) => module === undefined)
    .map(({ constant }) => constant);
  return [...assigned, ...replaced].flatMap((name): readonly Unchecked[] => {
    const cause = whyUnused(name, root, config);
    if (cause === undefined) return [];
    const reason = `line ${config.places.get(name)?.line ?? 1} of the cfg file has no effect, because ${cause}`;
    return [remarkOn({ kind: 'cfg', name: `CONSTANT ${name}` }, 'unused-override', reason)];
  });
}

export function whyUnused(path: string, root: Scope, config: Config): string | undefined {
  const name = path.split('!').at(-1) as string;
  const { all, scopes } = root.context;
  const {
    specification,
    init,
    next,
    view,
    symmetry,
    invariants,
    properties,
    constraints,
    actionConstraints,
  } = config;
  const entries = [
    specification,
    init,
    next,
    view,
    symmetry,
    invariants,
    properties,
    constraints,
    actionConstraints,
    config.possible,
  ];
  const owner = all.find((scope) => {
    const entity = scope.names.get(name);
    const isOriginal = entity?.type === 'definition' && entity.scope === scope;
    return isOriginal && scope.context !== root.context && scope.module.isBuiltIn !== true;
  })?.module.name;
  const isMentioned = ({ module }: Scope): boolean =>
    module.code.some((line) => line.split(/\W+/).includes(name));
  const isUsed = (): boolean =>
    /\W/.test(name) || entries.flat().includes(path) || [...scopes.values()].some(isMentioned);
  if (hasTarget(path, root) && (owner === undefined || isUsed())) return undefined;
  return owner === undefined
    ? `${root.module.name} has no constant or definition ${path}. Correct the name, or delete the entry`
    : `the instance of ${owner} keeps its own ${name}. Write ${name} <- [${owner}] and the name of a definition`;
}

const terminationPattern = /\bPlusCal\s+options\s*\([^)]*\btermination\b/i;

/** The translator implements this option by adding a PROPERTY to the cfg file, which Synod never writes. */
export function withTermination(modules: Modules, root: string, config: Config): Config {
  if (terminationOption(modules, root, config).length === 0) return config;
  const { names } = link(modules, root, config).scope;
  const { init, next, properties } = config;
  // Termination needs the fairness of the translator's Spec, which must not weaken another property.
  const isPlain = init === 'Init' && next === 'Next' && properties.length === 0 && names.has('Spec');
  const specification = isPlain ? 'Spec' : config.specification;
  if (specification === undefined || !names.has('Termination')) return config;
  return {
    ...config,
    specification,
    init: undefined,
    next: undefined,
    properties: [...properties, 'Termination'],
  };
}

/** The check that the option asks for, if the cfg file lacks it. */
export function terminationOption(modules: Modules, root: string, config: Config): readonly Unchecked[] {
  if (!modules.values().some(({ lines }) => terminationPattern.test(lines.join('\n')))) return [];
  const { names, context } = link(modules, root, config).scope;
  const name = 'Termination';
  return [...context.scopes.values()].flatMap(({ module }): readonly Unchecked[] => {
    const text = module.lines.join('\n');
    const start = text.search(terminationPattern);
    if (start < 0 || findAlgorithm(module) === undefined) return [];
    const used = new Set(config.properties);
    for (const user of used) {
      const entity = names.get(user);
      if (entity?.type === 'definition') for (const inner of namesIn(entity.definition.body)) used.add(inner);
    }
    const line = text.slice(0, start).split('\n').length;
    const reason = `the PlusCal options on line ${line} of ${module.name} ask for it, but the model lacks it or its fairness. Translate the algorithm, and write SPECIFICATION Spec in the cfg file`;
    return used.has(name) ? [] : [{ kind: 'property', name, status: 'undecided', reason }];
  });
}
