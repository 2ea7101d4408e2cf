import { stripTypeScriptTypes } from 'node:module';

/** What a token may be mistaken for. */
const mistakes = [
  '=== !==',
  '< <= > >=',
  '+ -',
  '&& ||',
  '0 1 2',
  'true false',
  'exists forAll',
  'union intersection difference',
  'including excluding',
  'Head Tail Len',
  'div mod',
  'functionOn sequenceOn',
  'Nat Int',
].map((group) => group.split(' '));

/** Copies of generated code, each with one wrong token, a lost negation or a lost line. */
export function mutantsOf(text: string) {
  const code = stripTypeScriptTypes(text).replaceAll(
    /\/\*\*[^]*?\*\/|\/\/.*|^import [^;]*;|fail\('.*'\)|'ASSUME .*?'|^ *(?:name|nextName|source|module|cfg): .*/gm,
    (skipped) => skipped.replaceAll(/./g, ' '),
  );
  const tokens = [...code.matchAll(/'[^']*'|\b[ks]\.\w+|\w+|[!=]==|=>|[<>]=?|&&|\|\||[-+!]/g)];
  const kindOf = (token: string) => /^(?:'|[ks]\.)/.exec(token)?.[0];
  const alike = (token: string) => {
    if (token === 'continue') return ['return'];
    const others = kindOf(token) ? tokens.filter(([other]) => kindOf(other) === kindOf(token)) : [];
    return mistakes.find((group) => group.includes(token)) ?? others.map(([other]) => other);
  };
  const changes = [
    ...tokens.flatMap(({ 0: token, index }) => {
      const others = token === '!' ? [''] : [...new Set(alike(token))].filter((other) => other !== token);
      return others.slice(-2).map((other) => ({ index, before: token, after: other }));
    }),
    ...Array.from(code.matchAll(/^ *(?:if .*(?:return|continue);|yield\* .*;)(?= *$)/gm), (line) => ({
      index: line.index,
      before: line[0],
      after: '',
    })),
  ];
  return changes.map(({ index, before, after }) => ({
    line: text.slice(0, index).split('\n').length,
    change: `${before.trim()} to ${after}`,
    text: text.slice(0, index) + after + text.slice(index + before.length),
  }));
}
