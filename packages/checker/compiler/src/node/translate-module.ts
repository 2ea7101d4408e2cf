// Computes what `synod translate` writes.
import { InputError } from '@synod/tla';
import { parseModule } from '../parse/module.js';
import { definesBehaviour, findAlgorithm, isBlank, isEdited, sourceOf } from '../parse/pluscal.js';
import { compareTranslations } from '../parse/pluscal-comparison.js';
import { spliceTranslation, translatorError } from '../parse/pluscal-splice.js';
import type { Module } from '../parse/syntax.js';
import { runTranslator, type TranslateOptions, unavailableReason } from './translator.js';

/** The state of a module's translation, and the module's text with a new one. */
export type ModuleTranslation =
  | { readonly was: 'current' }
  | { readonly was: 'missing' | 'stale' | 'edited' | 'unverified'; readonly text: string };

/** The translator fills in the checksums of a marker, but adds none to a marker that it did not write. */
const bareMarker = /(?<=^[ \t]*\\\* BEGIN TRANSLATION)[ \t]*$/m;
const checksums = String.raw` (chksum(pcal) = "0" /\ chksum(tla) = "0")`;

/**
 * Translates the PlusCal algorithm of a module. The rest of the module need not be valid.
 *
 * @throws InputError `pluscal` if there is no algorithm, or the translator rejects it; `no-java`, `no-tlc`
 */
export async function translateModule(
  text: string,
  file: string,
  options: TranslateOptions,
): Promise<ModuleTranslation> {
  const algorithm = findAlgorithm(sourceOf(text, file));
  if (algorithm === undefined) {
    const message = 'no PlusCal algorithm found: one starts with `--algorithm Name`, inside a comment';
    throw new InputError('pluscal', message, { file });
  }
  const { translation, translatorInput, ambiguity, start } = algorithm;
  if (ambiguity !== undefined) throw new InputError('pluscal', ambiguity, { file, line: start.line });
  const module = await tryParse(text, file);
  if (translation === undefined && module !== undefined && definesBehaviour(module)) {
    const message =
      'the module defines Init, Next, Spec or vars outside a translation. To replace that text, put it between the lines \\* BEGIN TRANSLATION and \\* END TRANSLATION';
    throw new InputError('pluscal', message, { file });
  }
  const input = translatorInput.replace(bareMarker, checksums);
  const translate = async (addLabels: boolean): ReturnType<typeof runTranslator> =>
    runTranslator(input, { ...options, addLabels }).catch((cause: unknown) => {
      if (!(cause instanceof InputError) || cause.code !== 'no-java') throw cause;
      const message = `cannot translate the PlusCal algorithm: ${unavailableReason(cause)}`;
      throw new InputError(cause.code, message, { file }, { cause });
    });
  const isCurrent = async (output: Awaited<ReturnType<typeof translate>>): Promise<boolean> =>
    module !== undefined &&
    output !== undefined &&
    'text' in output &&
    (await compareTranslations(module, output.text)).type === 'current';
  const output = await translate(false);
  if (output === undefined)
    throw new InputError('pluscal', 'the PlusCal translator did not finish', { file });
  // The loader accepts a translation that was made with `-label`, so this does too.
  if (translation !== undefined && (await isCurrent('error' in output ? await translate(true) : output)))
    return { was: 'current' };
  const source = { file, text, algorithm };
  if ('error' in output) throw translatorError(source, output.error);
  const fresh = spliceTranslation(source, output).text;
  if (fresh === text) return { was: 'current' };
  if (translation === undefined || isBlank(translation)) return { was: 'missing', text: fresh };
  if (translation.tlaChecksum === undefined) return { was: 'unverified', text: fresh };
  return { was: isEdited(translation) ? 'edited' : 'stale', text: fresh };
}

async function tryParse(text: string, file: string): Promise<Module | undefined> {
  try {
    return await parseModule(text, file);
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}
