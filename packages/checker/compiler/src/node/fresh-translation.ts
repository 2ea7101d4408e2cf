// Replaces missing and stale PlusCal translations in memory, so that the algorithm itself is checked.
import { type Config, InputError, parseConfig } from '@synod/tla';
import { parseGeneratedModule } from '../parse/module.js';
import { definesBehaviour, findAlgorithm, isBlank, isGenerated, sourceOf } from '../parse/pluscal.js';
import { type PlusCalSource, spliceTranslation, translatorError } from '../parse/pluscal-splice.js';
import type { Module } from '../parse/syntax.js';
import type { Modules, ParseSource } from '../resolve/load-modules.js';
import {
  isUnavailable,
  runTranslator,
  type TranslateOptions,
  unavailableReason,
  withTranslationStatus,
} from './translator.js';

/**
 * Loads modules, and translates each algorithm whose translation is missing, or is stale and provably unedited. Any
 * other translation may be the text that the user wants checked, so it stays, with its status.
 *
 * @param load loads the modules with the given parser
 * @throws InputError `pluscal` if the translator rejects an algorithm; `no-java` or `no-tlc` if one has no translation
 */
export async function loadWithFreshTranslations(
  load: (parse: ParseSource) => Promise<Modules>,
  parse: ParseSource,
  options: TranslateOptions,
): Promise<Modules> {
  const replaced = new Map<string, Module>();
  const parseOrTranslate: ParseSource = async (source, name) => {
    try {
      return replaced.get(name) ?? (await parse(source, name));
    } catch (error) {
      // The old translation may have a syntax error, or only the new one defines an operator declared RECURSIVE.
      const algorithm = findAlgorithm(sourceOf(source.text, source.file));
      const isParseError = error instanceof InputError && error.code !== 'tla-module-name';
      if (!isParseError || algorithm?.isReplaceable !== true) throw error;
      const module = await translated({ ...source, algorithm }, options).catch((cause: unknown) => {
        throw isUnavailable(cause) || (algorithm.translation === undefined && isRejection(cause))
          ? error
          : cause;
      });
      if (module?.name !== name) throw error;
      replaced.set(name, module);
      return module;
    }
  };
  // A translation can instantiate further modules.
  for (;;) {
    const modules = await withTranslationStatus(await load(parseOrTranslate), options);
    const count = replaced.size;
    for (const [name, module] of modules) {
      const fresh = replaced.has(name) ? undefined : await replacement(module, modules, options);
      if (fresh !== undefined) replaced.set(name, fresh);
    }
    if (replaced.size === count) return modules;
  }
}

const isRejection = (error: unknown): boolean => error instanceof InputError && error.code === 'pluscal';

async function replacement(
  module: Module,
  modules: Modules,
  options: TranslateOptions,
): Promise<Module | undefined> {
  const { file, text = '', translation: status } = module;
  const algorithm = status === undefined ? undefined : findAlgorithm(module);
  if (algorithm?.isReplaceable !== true) return undefined;
  const { translation } = algorithm;
  // Without markers, the algorithm may only illustrate a specification that was written or edited by hand.
  if (translation === undefined && relativesOf(module.name, modules).some(definesBehaviour)) return undefined;
  const isMissing = translation === undefined || isBlank(translation);
  if (!isMissing && status?.type !== 'stale') return undefined;
  try {
    const fresh = await translated({ file, text, algorithm }, options);
    const reason = 'the PlusCal translator did not finish';
    return fresh ?? { ...module, translation: { type: 'undecided', reason } };
  } catch (cause) {
    if (!isUnavailable(cause)) throw cause;
    if (!isMissing) return undefined;
    const message = `the PlusCal algorithm has not been translated, and ${unavailableReason(cause)}`;
    const code = cause instanceof InputError ? cause.code : 'no-java';
    throw new InputError(code, message, { file, line: algorithm.start.line }, { cause });
  }
}

/** @returns undefined if the translator did not finish */
async function translated(
  source: PlusCalSource,
  { deadline, onDownload }: TranslateOptions,
): Promise<Module | undefined> {
  const { translatorInput, translation } = source.algorithm;
  // An abort does not stop the translator: without its output, the run would end with an undefined name instead.
  const output = await runTranslator(translatorInput, { deadline, onDownload, withOrigins: true });
  if (output === undefined) return undefined;
  if ('error' in output) throw translatorError(source, output.error);
  const { text, locate } = spliceTranslation(source, output);
  const module = parseGeneratedModule(text, source.file, { text: source.text, locate });
  const state = translation !== undefined && isGenerated(translation) ? 'is stale' : 'is missing';
  const reason = `checked a temporary translation of the PlusCal algorithm in ${module.name}, because the one in the file ${state}. "synod translate" updates the file for other commands and for TLC`;
  return { ...module, translation: { type: 'translated', reason } };
}

/** The modules that share a namespace with this one, because some module extends or is both. */
function relativesOf(name: string, modules: Modules): readonly Module[] {
  return [...modules.keys()]
    .map((root) => extendedBy(root, modules))
    .filter((family) => family.some((module) => module.name === name))
    .flat();
}

/** A module, and those that it extends directly or indirectly. */
function extendedBy(root: string, modules: Modules): readonly Module[] {
  const names = new Set([root]);
  for (const name of names) for (const parent of modules.get(name)?.extends ?? []) names.add(parent.name);
  return [...names].flatMap((name) => modules.get(name) ?? []);
}

/**
 * Withdraws the remark of a translation whose fairness is not the algorithm's, if the cfg file has a property. Otherwise
 * `Termination` would still pass after `fair` is deleted.
 */
export function withExactFairness(modules: Modules, { properties }: Config): Modules {
  if (properties.length === 0) return modules;
  const result = new Map(modules);
  for (const [name, module] of modules)
    if (module.translation?.type === 'differs')
      result.set(name, { ...module, translation: { ...module.translation, type: 'stale' } });
  return result;
}

/**
 * Makes `defaultInitValue` a model value, unless the cfg file assigns it. A translation declares it for variables
 * without an initial value, and the translator would add that line to the cfg file if it were allowed to write there.
 */
export function withDefaultInitValue(config: Config, modules: Modules, root: string): Config {
  const name = 'defaultInitValue';
  const isDeclared = extendedBy(root, modules).some(
    ({ translation, units }) =>
      translation !== undefined &&
      units.some((unit) => unit.type === 'constants' && unit.names.some((item) => item.name === name)),
  );
  const isAssigned = name in config.constants || config.substitutions.some((item) => item.constant === name);
  if (!isDeclared || isAssigned) return config;
  const { constants } = parseConfig(`CONSTANT ${name} = ${name}`);
  return {
    ...config,
    constants: { ...constants, ...config.constants },
    texts: [name, ...(config.texts ?? [])],
  };
}
