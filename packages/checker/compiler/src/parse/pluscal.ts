import type { Module } from './syntax.js';

/** The text between two braces, up to a depth that nobody comes to. */
const block = Array.from({ length: 30 }).reduce<string>(
  (inner) => String.raw`\{(?:[^{}"]|"(?:\\.|[^"\\\n])*"|${inner})*\}`,
  '(?!)',
);

/** An algorithm of PlusCal, in either of the two ways to write one. */
const algorithmWithin = new RegExp(
  String.raw`--(?:fair\s+)?algorithm\s+\w+\s*(${block}|[^]*?(?=\bend\s+algorithm\b|$))`,
);

/** The translation of an algorithm, and the sum of its lines. */
const translationWithin =
  /BEGIN TRANSLATION(?: \(chksum\(pcal\) = "[\da-f]+" \/\\ chksum\(tla\) = "([\da-f]+)")?.*([^]*?)\n.*END TRANSLATION/;

/** Whether a module has an algorithm of PlusCal without a translation. */
export function isUntranslated({ lines }: Pick<Module, 'lines'>): boolean {
  const text = lines.join('\n');
  return /--(?:fair\s+)?algorithm\b/.test(text) && !translationWithin.test(text);
}

/**
 * Says whether an algorithm or its translation has been changed since it was translated: then another algorithm is checked than
 * the one that is read. As for TLC, a translation without the translator's sums may have been changed by hand.
 *
 * That the lines of TLA+ are another is told by their sum. The other sum is one of the translator's own tree; without that, a changed
 * algorithm is told by words and signs that it has more often than the translation, which takes over all of them.
 */
export function changedSince({ name, lines }: Pick<Module, 'name' | 'lines'>): string | undefined {
  const text = lines.join('\n');
  const begins = text.search(/--(?:fair\s+)?algorithm\b/);
  const [, sum, translated = ''] = translationWithin.exec(text) ?? [];
  if (begins < 0 || sum === undefined) return undefined;
  if (crc32(translated.replaceAll('\n', '')).toString(16) !== sum) {
    return `the translation of the PlusCal algorithm in ${name} has been changed since it was made`;
  }
  const [, written = ''] = algorithmWithin.exec(uncommented(text.slice(begins))) ?? [];
  if (!isOther(written, uncommented(translated))) return undefined;
  return `the PlusCal algorithm in ${name} has been changed since its last translation, and what was checked is the old one: translate it`;
}

/** A text without its comments, up to the end of the one that it begins in. */
function uncommented(text: string): string {
  let [depth, result] = [0, ''];
  for (const [piece] of text.matchAll(/\(\*|\*\)|\\\*.*|"(?:\\.|[^"\\\n])*"|[^]/g)) {
    if (piece === '(*') depth += 1;
    else if (piece === '*)') depth -= 1;
    else if (depth === 0 && !piece.startsWith('\\*')) result += piece;
    if (depth < 0) break;
  }
  return result;
}

const macro = new RegExp(String.raw`\bmacro\s+(\w+)[^{]*?(?:${block}|\bbegin\b[^]*?\bend\s+macro\b)`, 'g');

/** Parts that the translator writes once or more: for each process, in Init, in calls. */
const repeated =
  /\bprocedure\b[^]*?(?=\bbegin\b|[);]\s*\{)|\bprocess\b[^]*?(?=\bvariables?\b|\bbegin\b|\)\s*\{)/g;

const signs =
  /"(?:\\.|[^"\\\n])*"|\w+|\\[A-Za-z]+|<<|>>|<>|\|->|->|<-|<=>|[=<>]=|=[<>]|==|:=|\/\\|\\\/|\.\.|[^\s\w]/g;

/** Signs of expressions that the translator takes over as they are, and does not write by itself. */
const kept = /^(?:\d+|"[^]*"|[-+*<>%#]|<=|=<|>=|\.\.|\\(?:div|notin|subseteq|cap|intersect))$/;

const keywords =
  /^(?:assert|await|begin|call|define|do|either|else|elsif|end|fair|goto|if|or|print|procedure|process|return|skip|then|variables?|when|while|with|TRUE)$/;

/** Whether an algorithm and its translation have not as much of something as they should. */
function isOther(algorithm: string, translation: string): boolean {
  // `fair+`, and `+` and `-` behind labels, are no operators.
  const plain = algorithm.replaceAll(/\bfair\s*\+|:\s*[+-]/g, ' : ');
  const macros = [...plain.matchAll(macro)];
  const body = plain.replaceAll(macro, ' ');
  // Macros are written where they are used, if they are.
  const free = counted([...macros, ...body.matchAll(repeated)].map(([part]) => part).join(';'));
  const [least, there] = [counted(body), counted(translation)];
  const calls = new Set(macros.map(([, name]) => name));
  // Not those of labels, which may go.
  const words = body.match(/\b[A-Za-z]\w*\b(?!\s*:(?!=))/g) ?? [];
  return (
    [...least].some(([sign, count]) => (there.get(sign) ?? 0) < count) ||
    // Labels and messages are strings too.
    [...there].some(
      ([sign, count]) => count > (least.get(sign) ?? 0) && !free.has(sign) && !sign.startsWith('"'),
    ) ||
    words.some(
      (word) => !keywords.test(word) && !calls.has(word) && !new RegExp(`\\b${word}`).test(translation),
    )
  );
}

function counted(text: string): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const [sign] of text.matchAll(signs))
    if (kept.test(sign)) counts.set(sign, (counts.get(sign) ?? 0) + 1);
  return counts;
}

/** The checksum of zlib, which a browser does not have. */
function crc32(text: string): number {
  let sum = -1;
  for (const byte of new TextEncoder().encode(text)) {
    sum ^= byte;
    for (let bit = 0; bit < 8; bit++) sum = (sum >>> 1) ^ (sum & 1 ? 0xedb88320 : 0);
  }
  return ~sum >>> 0;
}
