import { InputError } from '@synod/tla';
import { lineEnd, type Position, tokenize } from './lexer.js';
import type { Module, TranslationStatus } from './syntax.js';

/** Matches a block in braces, nested up to 30 deep. */
const blockPattern = Array.from({ length: 30 }).reduce<string>(
  (inner) => String.raw`\{(?:[^{}"]|"(?:\\.|[^"\\\n])*"|${inner})*\}`,
  '(?!)',
);

/** Matches a PlusCal algorithm, in C syntax or P syntax. */
const algorithmPattern = new RegExp(
  String.raw`--(?:fair\s+)?algorithm\s+\w+\s*(${blockPattern}|[^]*?(?=\bend\s+algorithm\b|$))`,
);

/** The part of a module between the lines `BEGIN TRANSLATION` and `END TRANSLATION`. */
export interface Translation {
  readonly beginLine: number;
  readonly endLine: number;
  /** Its lines, joined by newlines. */
  readonly text: string;
  readonly pcalChecksum?: string | undefined;
  readonly tlaChecksum?: string | undefined;
}

/** A module's PlusCal algorithm. */
export interface Algorithm {
  /** Where `--algorithm` is. */
  readonly start: Position;
  /** Its text, without comments. */
  readonly code: string;
  /** The module's text, without the earlier mentions of `--algorithm` and `BEGIN TRANSLATION`, which would mislead the translator. Invalid bytes are U+FFFD. */
  readonly translatorInput: string;
  readonly translation: Translation | undefined;
  /** Whether a new translation has a place in the module, and would replace nothing that a person may have written. */
  readonly isReplaceable: boolean;
  /** Why a later algorithm in the file may be the intended one. */
  readonly ambiguity: string | undefined;
}

/** What `findAlgorithm` needs, for a text that may not parse. */
export function sourceOf(text: string, file: string): Pick<Module, 'lines' | 'code'> {
  const lines = text.split(lineEnd);
  try {
    return { lines, code: tokenize(text, file).code.split(lineEnd) };
  } catch (error) {
    if (error instanceof InputError) return { lines, code: lines };
    throw error;
  }
}

const beginPattern = /^\W*BEGIN\s+TRANSLATION/;

const mentionPattern = /--(?:fair\s+)?algorithm\b/g;

/** Matches the start of an algorithm, but not prose that mentions `--algorithm`. */
const headerPattern =
  /^--(?:fair\s+)?algorithm\s+\w+\s*(?:\{|(?:variables?|define|macro|procedure|fair|process|begin)\b[^]*\bend\s+algorithm\b)/;

/** Finds a module's algorithm and its translation. */
export function findAlgorithm({
  lines,
  code: codeLines,
}: Pick<Module, 'lines' | 'code'>): Algorithm | undefined {
  if (!lines.some((line) => line.includes('algorithm'))) return undefined;
  const text = lines.join('\n');
  const translation = findTranslation(lines, codeLines);
  // A translation after the module's last line belongs to another module in the same file.
  if (translation !== undefined && !isInModule(codeLines, translation.beginLine)) return undefined;
  const mentions = Array.from(text.matchAll(mentionPattern), ({ index }) => index);
  const headers = mentions.filter((index) => headerPattern.test(stripComments(text.slice(index))));
  // A translation shows that there is an algorithm, even if an edit has broken its syntax.
  const start = headers[0] ?? (translation === undefined ? undefined : mentions[0]);
  if (start === undefined) return undefined;
  const [, code = ''] = algorithmPattern.exec(stripComments(text.slice(start))) ?? [];
  const translatorInput =
    `${text.slice(0, start).replaceAll(/--(?=fair|algorithm)/g, '  ')}${text.slice(start)}`
      .split('\n')
      .map((line, index) =>
        (translation === undefined ? !/^\W*BEGIN/.test(line) : index + 1 < translation.beginLine)
          ? line.replaceAll(/BEGIN(?= +TRANSLATION)/g, 'Begin')
          : line,
      )
      .join('\n')
      .toWellFormed();
  const position = positionAt(text, start);
  const ambiguity = findAmbiguity(
    text,
    headers,
    (line) => line < (translation?.beginLine ?? lines.length) && isInModule(codeLines, line),
  );
  const isReplaceable =
    ambiguity === undefined &&
    (translation === undefined
      ? isInModule(codeLines, position.line)
      : isBlank(translation) || isGenerated(translation));
  return { start: position, code, translatorInput, translation, isReplaceable, ambiguity };
}

function positionAt(text: string, index: number): Position {
  const before = text.slice(0, index).split('\n');
  return { line: before.length, column: (before.at(-1) ?? '').length + 1 };
}

/**
 * The translator takes the first algorithm, and so ignores edits of a later one. That is a likely mistake if the first is
 * commented out, or if the later one is also above the translation.
 */
function findAmbiguity(
  text: string,
  [first = 0, ...others]: readonly number[],
  isAboveTranslation: (line: number) => boolean,
): string | undefined {
  const active = others.find((index) => !isCommentedOut(text, index));
  if (active === undefined) return undefined;
  const { line } = positionAt(text, active);
  if (!isCommentedOut(text, first) && !isAboveTranslation(line)) return undefined;
  return `the translator would use the PlusCal algorithm on line ${positionAt(text, first).line}, and ignore the one on line ${line}. Delete the "--algorithm" header of the one that you do not use`;
}

/** Whether an index is in a line comment or a nested comment. One block comment is an algorithm's usual place. */
function isCommentedOut(text: string, index: number): boolean {
  const moduleStart = text.search(/-{4,}\s*MODULE\b/);
  let [depth, isLineComment] = [0, false];
  for (const [token] of text
    .slice(moduleStart < index ? moduleStart : 0, index)
    .matchAll(/\(\*|\*\)|\\\*|"(?:\\.|[^"\\\n])*"|\n/g)) {
    if (token === '\n' || token === String.raw`\*`) isLineComment = token !== '\n';
    else if (token === '(*' && (depth > 0 || !isLineComment)) depth += 1;
    else if (token === '*)' && depth > 0) depth -= 1;
  }
  return isLineComment || depth > 1;
}

function isInModule(code: readonly string[], line: number): boolean {
  let depth = 0;
  for (const text of code.slice(0, line)) {
    if (/-{4,}\s*MODULE\b/.test(text)) depth += 1;
    else if (depth > 0 && /^\s*={4,}/.test(text) && --depth === 0) return false;
  }
  return depth > 0;
}

/** Prefers a pair of markers that encloses some of the module's code, because a comment may mention both. */
function findTranslation(lines: readonly string[], code: readonly string[]): Translation | undefined {
  const first = nextMarkerPair(lines, 0);
  for (let pair = first; pair !== undefined; pair = nextMarkerPair(lines, pair.endLine))
    if (hasCode(code, pair.beginLine, pair.endLine) && isInModule(code, pair.beginLine)) return pair;
  return first;
}

function hasCode(code: readonly string[], beginLine: number, endLine: number | undefined): boolean {
  return code.slice(beginLine, endLine).some((line) => line.trim() !== '');
}

function nextMarkerPair(lines: readonly string[], from: number): Translation | undefined {
  // A comment may mention the end marker before the translation starts.
  const earliest = lines.findIndex((line, index) => index >= from && /BEGIN\s+TRANSLATION/.test(line));
  if (earliest < 0) return undefined;
  // Prefer a marker that starts its line to one in the middle of a sentence.
  const end =
    [/^\W*END\s+TRANSLATION/, /END\s+TRANSLATION/]
      .map((marker) => lines.findIndex((line, index) => index > earliest && marker.test(line)))
      .find((index) => index >= 0) ?? -1;
  // The last such line, because an earlier comment may mention the marker.
  const begin = lines.findLastIndex((line, index) => index < end && /BEGIN\s+TRANSLATION/.test(line));
  if (begin < 0) return undefined;
  const checksum = (name: string): string | undefined =>
    new RegExp(String.raw`ch(?:ec)?ksum\(${name}\)\s*=\s*"([\da-f]+)"`, 'i').exec(
      lines[begin] as string,
    )?.[1];
  return {
    beginLine: begin + 1,
    endLine: end + 1,
    text: lines.slice(begin + 1, end).join('\n'),
    pcalChecksum: checksum('p(?:lus)?cal'),
    tlaChecksum: checksum(String.raw`tla\+?`),
  };
}

/** Whether a module has a PlusCal algorithm but no translation. */
export function isUntranslated(module: Pick<Module, 'lines' | 'code'>): boolean {
  const algorithm = findAlgorithm(module);
  return algorithm !== undefined && (algorithm.translation === undefined || isBlank(algorithm.translation));
}

/** The end of an error message about an undefined name, which the translation may define. */
export const untranslatedHint = 'PlusCal algorithm has not been translated ("synod translate" does that)';

/** Whether a module defines one of the names that every translation defines. */
export function definesBehaviour({ units }: Module): boolean {
  return units.some((unit) => unit.type === 'definition' && /^(?:Init|Next|Spec|vars)$/.test(unit.name));
}

export function isBlank({ text }: Translation): boolean {
  return text.trim() === '';
}

/** Whether a translation's checksum shows that it is as the translator wrote it. */
export function isGenerated(translation: Translation): boolean {
  return translation.tlaChecksum !== undefined && !isEdited(translation);
}

/** Whether a translation no longer has its checksum. As in TLC, one without a checksum may be edited freely. */
export function isEdited({ text, tlaChecksum }: Translation): boolean {
  return tlaChecksum !== undefined && crc32(text.replaceAll('\n', '')).toString(16) !== tlaChecksum;
}

/** The loader's finding or, for a module that was not read from a file, what its text shows. Undefined without PlusCal. */
export function translationStatus(module: Module): TranslationStatus | undefined {
  return module.translation ?? statusWithoutTranslator(module);
}

/**
 * Looks for edits without the translator. An edited translation is detected by its checksum. The algorithm's checksum
 * covers the translator's internal syntax tree, so an edited algorithm is detected by counting the tokens that the
 * translator copies verbatim. That misses some edits, so finding none proves nothing.
 *
 * @param why why the translator was not used
 */
export function statusWithoutTranslator(
  module: Pick<Module, 'name' | 'lines' | 'code'>,
  why: string = 'the translator is not available here',
): TranslationStatus | undefined {
  const algorithm = findAlgorithm(module);
  if (algorithm === undefined) return statusWithoutAlgorithm(module);
  const { code, translation, ambiguity } = algorithm;
  if (translation === undefined && module.lines.some((line) => beginPattern.test(line))) {
    const reason = `the PlusCal translation in ${module.name} has no line with END TRANSLATION, so it may be stale. ${keepEditAdvice}`;
    return { type: 'stale', reason };
  }
  if (translation === undefined && damagedBeginLine(module.lines) > 0) {
    const reason = `the PlusCal translation in ${module.name} does not start with "BEGIN TRANSLATION", so it may be stale. Correct that line, or delete it to keep a translation that you edited`;
    return { type: 'stale', reason };
  }
  if (translation === undefined || isBlank(translation))
    return { type: 'out-of-scope', reason: 'the PlusCal algorithm has no translation, so it was ignored' };
  if (ambiguity !== undefined) return { type: 'stale', reason: `in ${module.name}, ${ambiguity}` };
  if (isEdited(translation)) return staleStatus(module, 'translation');
  if (translation.tlaChecksum === undefined)
    return {
      type: 'not-compared',
      reason: `the PlusCal algorithm was not compared with its translation: ${why}`,
    };
  if (isInconsistent(code, stripComments(translation.text))) return staleStatus(module, 'algorithm', why);
  return {
    type: 'out-of-scope',
    reason: `only its checksum and its tokens were compared with the algorithm: ${why}`,
  };
}

/**
 * Matches a comment that holds only a misspelt `BEGIN TRANSLATION` (but not "Begin transaction"), or two words at most
 * before the marker's checksums.
 */
const damagedBeginPattern =
  /^\W*(?:(?:BEG\w*|[BEGIN]{4,6})\W*(?!TRANS(?:ACT|IT|FER|MI))(?:TRA\w*|[TRANSLIO]{9,12})\W*$|(?:\w+\W+){0,2}(?:ch(?:ec)?ksum\(p(?:lus)?cal\)|the hash of the PCal code))/i;

/** Deleting the marker opts out of the comparison, but a typo in it must not. @returns 0 if there is no such line */
function damagedBeginLine(lines: readonly string[]): number {
  const end = lines.findLastIndex((line) => /^\W*END\s+TRANSLATION/i.test(line));
  return lines.findIndex((line, index) => index < end && damagedBeginPattern.test(line)) + 1;
}

/** A module may keep a translation whose algorithm was deleted, but an edit of the header must not look like that. */
function statusWithoutAlgorithm({
  name,
  lines,
  code,
}: Pick<Module, 'name' | 'lines' | 'code'>): TranslationStatus | undefined {
  const translation = findTranslation(lines, code);
  const beginLine =
    translation?.beginLine ??
    (lines.findIndex((line) => beginPattern.test(line)) + 1 || damagedBeginLine(lines));
  if (beginLine === 0 || !hasCode(code, beginLine, translation?.endLine)) return undefined;
  if (commentTexts(lines).some(hasAlgorithmBody)) {
    const reason = `the PlusCal algorithm in ${name} does not start with "--algorithm Name" or "--fair algorithm Name", so its translation may be stale. Correct that header. ${keepEditAdvice}`;
    return { type: 'stale', reason };
  }
  if (translation?.pcalChecksum === undefined) return undefined;
  const reason = `${name} has a PlusCal translation, but no algorithm was found to compare it with. If that is intended, delete the line with BEGIN TRANSLATION`;
  return { type: 'not-compared', reason };
}

/** Each block comment, all line comments together, and the text outside the module. */
function commentTexts(lines: readonly string[]): readonly string[] {
  const text = lines.join('\n');
  const blocks = Array.from(text.matchAll(/\(\*/g), ({ index }) => text.slice(index + 2));
  const lineComments = lines.flatMap((line) => /^\s*\\\*(.*)/.exec(line)?.[1] ?? []).join('\n');
  const outside = text.replace(/-{4,}\s*MODULE\b[^]*?^\s*={4,}/m, '');
  return [...blocks, lineComments, outside].map(stripComments);
}

/** Matches the end of a body in P syntax, but not prose such as "in the end process 1 decides". */
const bodyEndPattern = /\bend\s+(?:algorithm|process)[ \t]*(?:;|\**$)/m;

/** Matches what can precede the first statement of a body in C syntax. */
const declarationPattern =
  /\bvariables?\s+\w+\s*(?:[=;,]|\\in\b|∈)|\bprocess\s*\(\s*\w+\s*(?:=|\\in\b|∈)|\{\s*(?:(?=\{)|(?:define|macro|procedure)\b)/;

/** Matches the start of a block of statements in C syntax. */
const statementsPattern =
  /\{\s*(?:\w+\s*:[+-]?\s*)?(?:(?:while|if|with)\s*\(|(?:assert|await|call|either|goto|print|skip|when)\b|\w[^;{}\n]*(?:\n\s*)?:=)/;

/** Whether a text has the structure of a whole algorithm. A quoted statement is not enough. */
function hasAlgorithmBody(text: string): boolean {
  const follows = (first: RegExp, second: RegExp): boolean => {
    const start = text.search(first);
    return start >= 0 && second.test(text.slice(start));
  };
  return follows(/\bbegin\b/, bodyEndPattern) || follows(declarationPattern, statementsPattern);
}

/** The status of a module whose algorithm or translation was edited after translating. */
export function staleStatus(
  { name }: Pick<Module, 'name'>,
  edited: 'algorithm' | 'translation',
  evidence?: string,
): TranslationStatus {
  const detail = evidence === undefined ? '' : `, and ${evidence}`;
  const reason =
    edited === 'algorithm'
      ? `the PlusCal algorithm in ${name} has changed since it was last translated${detail}. The translation is stale: translate it again with "synod translate"`
      : `the TLA+ translation of the PlusCal algorithm in ${name} was edited after it was generated${detail}. Translate it again with "synod translate --force". ${keepEditAdvice}`;
  return { type: 'stale', reason };
}

export const keepEditAdvice = 'To keep a translation that you edited, delete the line with BEGIN TRANSLATION';

/** Says that a temporary translation is in use, or that the translation is stale: `compileModel` has no checklist. */
export function translationWarning(module: Module): string | undefined {
  const status = translationStatus(module);
  return status?.type === 'stale' || status?.type === 'translated' ? status.reason : undefined;
}

/** Strips comments from a text that starts inside a comment, and stops where that comment ends. */
export function stripComments(text: string): string {
  let [depth, result] = [0, ''];
  for (const [token] of text.matchAll(/\(\*|\*\)|\\\*.*|"(?:\\.|[^"\\\n])*"|[^]/g)) {
    if (token === '(*') depth += 1;
    else if (token === '*)') depth -= 1;
    else if (depth === 0 && !token.startsWith('\\*')) result += token;
    if (depth < 0) break;
  }
  return result;
}

const macroPattern = new RegExp(
  String.raw`\bmacro\s+(\w+)[^{]*?(?:${blockPattern}|\bbegin\b[^]*?\bend\s+macro\b)`,
  'g',
);

/** Matches procedure and process headers, which the translator may copy several times: per process, into Init, and into calls. */
const repeatablePattern =
  /\bprocedure\b[^]*?(?=\bbegin\b|[);]\s*\{)|\bprocess\b[^]*?(?=\bvariables?\b|\bbegin\b|\)\s*\{)/g;

const tokenPattern =
  /"(?:\\.|[^"\\\n])*"|\w+|\\[A-Za-z]+|<<|>>|<>|\|->|->|<-|<=>|[=<>]=|=[<>]|==|:=|\/\\|\\\/|\.\.|[^\s\w]/g;

/** The tokens that the translator copies verbatim and never generates. */
const verbatimToken = /^(?:\d+|"[^]*"|[-+*<>%#]|<=|=<|>=|\.\.|\\(?:div|notin|subseteq|cap|intersect))$/;

const keywords =
  /^(?:assert|await|begin|call|define|do|either|else|elsif|end|fair|goto|if|or|print|procedure|process|return|skip|then|variables?|when|while|with|TRUE)$/;

/** Whether the token counts of an algorithm and its translation are inconsistent. */
function isInconsistent(algorithm: string, translation: string): boolean {
  // The signs in `fair+` and after labels are not operators.
  const plain = algorithm.replaceAll(/\bfair\s*\+|:\s*[+-]/g, ' : ');
  const macros = [...plain.matchAll(macroPattern)];
  const body = plain.replaceAll(macroPattern, ' ');
  // Macros are expanded once for each use, so an unused macro does not appear in the translation.
  const repeatable = countTokens(
    [
      ...macros,
      ...body.matchAll(repeatablePattern),
      ...macros.flatMap((macro) => repeatingCalls(macro, body)),
    ]
      .map(([part]) => part)
      .join(';'),
  );
  // Spec is left out, because the fairness of a label with `:-` is written with `#`.
  const [inAlgorithm, inTranslation] = [
    countTokens(body),
    countTokens(translation.replace(/\nSpec ==[^]*/, '')),
  ];
  const macroNames = new Set(macros.map(([, name]) => name));
  // Skip labels, which the translation may drop.
  const identifiers = body.match(/\b[A-Za-z]\w*\b(?!\s*:(?!=))/g) ?? [];
  return (
    [...inAlgorithm].some(([token, count]) => (inTranslation.get(token) ?? 0) < count) ||
    // Ignore extra strings, because the translator generates them for labels and messages.
    [...inTranslation].some(
      ([token, count]) =>
        count > (inAlgorithm.get(token) ?? 0) && !repeatable.has(token) && !token.startsWith('"'),
    ) ||
    identifiers.some(
      (identifier) =>
        !keywords.test(identifier) &&
        !macroNames.has(identifier) &&
        !new RegExp(`\\b${identifier}`).test(translation),
    )
  );
}

/** The calls of a macro that uses a parameter more than once, and so repeats its arguments. */
function repeatingCalls([macro, name]: RegExpExecArray, body: string): readonly RegExpExecArray[] {
  const parameters = /\(([^)]*)\)/.exec(macro)?.[1]?.match(/\w+/g) ?? [];
  const words = macro.match(/\w+/g) ?? [];
  const repeats = parameters.some((parameter) => words.filter((word) => word === parameter).length > 2);
  return repeats ? [...body.matchAll(new RegExp(String.raw`\b${name}\s*\([^;]*`, 'g'))] : [];
}

function countTokens(text: string): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const [token] of text.matchAll(tokenPattern))
    if (verbatimToken.test(token)) counts.set(token, (counts.get(token) ?? 0) + 1);
  return counts;
}

/** The CRC-32 of zlib, implemented here because browsers have no zlib. */
function crc32(text: string): number {
  let checksum = -1;
  for (const byte of new TextEncoder().encode(text)) {
    checksum ^= byte;
    for (let bit = 0; bit < 8; bit++) checksum = (checksum >>> 1) ^ (checksum & 1 ? 0xedb88320 : 0);
  }
  return ~checksum >>> 0;
}
