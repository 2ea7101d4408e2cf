// Picks mutants of the code that decides a verdict or a write, and compiles them all into that code, each behind a switch.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript6';

/** Each area gets the same share of a sample, whatever its size. */
const areas = {
  checklist: /^packages\/shared\/checklist\/src\/(?!text)/,
  explorer:
    /^packages\/checker\/explorer\/src\/(?:always-possible|check-model|checks|continue|doubts|left-out|phases|postcondition|reduction|search|theorems|verdict|liveness\/check)\.ts/,
  search:
    /^packages\/checker\/compiler\/src\/(?:checklist\/.*|search\/(?:chunk-expander|round|rounds)|vacuity\/(?:claims|state-predicates))\.ts/,
  formulas: /^packages\/checker\/formula-comparison\/src\/(?:compare\.ts|obligations\/|formula\/)/,
  programs:
    /^packages\/checker\/(?:model-testing\/src\/(?:safety|drive\/(?:run|hidden-variables))|tlc-comparison\/src\/(?:checklist|sides\/cfg-violations|transcription\/(?:check|formulas)))\.ts/,
  histories:
    /^packages\/checker\/linearizable\/src\/(?:conclude|examine|search\/(?:linearize|unknown-pool|value-flow))\.ts/,
  'trace-validation':
    /^packages\/checker\/trace-validation\/src\/(?:causal\/(?:overlaps|races)|search\/hidden-steps|read\/possible-runs|report\/(?:conclude-trace|doubts|losses)|run\/(?:check-trace|report-run|validate)|safety\/.*|partition\/summary)\.ts/,
  validate:
    /^packages\/(?:validate\/src\/(?:conclude\/.*|validate-traces|paxos\/(?:below-vote|check-run|matcher|merge|passes|rejection|unchecked))|monitors\/src\/observed\/raft\/voters)\.ts/,
  prover:
    /^packages\/checker\/prover\/src\/(?:checklist|theorem|proof\/(?:claim|discharge|formula-obligations|lemmas|obligation|safety-obligations|transition-system))\.ts/,
  roles: /^packages\/cluster\/roles\/src\//,
  replica: /^packages\/cluster\/replica\/src\//,
  storage: /^packages\/cluster\/log\/src\/storage\//,
};

const swaps = {
  '<': '<=',
  '<=': '<',
  '>': '>=',
  '>=': '>',
  '===': '!==',
  '!==': '===',
  '&&': '||',
  '||': '&&',
  '+': '-',
  '-': '+',
};

/** The expressions that could replace a node. */
function replacements(node) {
  const { parent } = node;
  if (
    ts.isExpressionStatement(parent) &&
    (ts.isCallExpression(node) || ts.isAwaitExpression(node) || ts.isBinaryExpression(node))
  )
    return node.getText().startsWith('super') ? [] : ['undefined'];
  const isCondition =
    (ts.isIfStatement(parent) && parent.expression === node) ||
    (ts.isConditionalExpression(parent) && parent.condition === node);
  const found = isCondition ? ['true', 'false'] : [];
  if (ts.isBinaryExpression(node) && Object.hasOwn(swaps, node.operatorToken.getText()))
    found.push(`(${node.left.getText()}) ${swaps[node.operatorToken.getText()]} (${node.right.getText()})`);
  if (ts.isPrefixUnaryExpression(node) && node.operator === ts.SyntaxKind.ExclamationToken)
    found.push(node.operand.getText());
  if (node.kind === ts.SyntaxKind.TrueKeyword) found.push('false');
  if (node.kind === ts.SyntaxKind.FalseKeyword) found.push('true');
  return found;
}

/** Leaves out types, top-level constants, and the expressions inside the text of a message. */
function mutantsIn(root, file) {
  const source = ts.createSourceFile(
    file,
    readFileSync(join(root, file), 'utf8'),
    ts.ScriptTarget.Latest,
    true,
  );
  const mutants = [];
  const visit = (node) => {
    if (ts.isTypeNode(node) || ts.isTemplateExpression(node)) return;
    const start = node.getStart();
    const line = source.getLineAndCharacterOfPosition(start).line + 1;
    if (ts.findAncestor(node, ts.isFunctionLike) !== undefined)
      for (const after of replacements(node))
        mutants.push({ file, line, start, end: node.end, before: node.getText(), after });
    ts.forEachChild(node, visit);
  };
  ts.forEachChild(source, visit);
  return mutants;
}

/**
 * @param random returns numbers in [0, 1)
 * @param names of the areas, or none for all
 */
export function sampleMutants(root, random, count, names) {
  const unknown = names.find((name) => !Object.hasOwn(areas, name));
  if (unknown !== undefined) throw new Error(`${unknown} is none of ${Object.keys(areas).join(', ')}`);
  const sources = execFileSync('git', ['ls-files', 'packages'], {
    cwd: root,
    encoding: 'utf8',
  })
    .split('\n')
    .filter((file) => /(?<!\.test)\.ts$/.test(file));
  const pools = (names.length > 0 ? names : Object.keys(areas)).map((area) => ({
    area,
    pool: sources.filter((file) => areas[area].test(file)).flatMap((file) => mutantsIn(root, file)),
  }));
  const sample = [];
  while (sample.length < count) {
    const { area, pool } = pools[sample.length % pools.length];
    if (pool.length === 0) throw new Error(`${area} has too few mutants for this sample`);
    const [mutant] = pool.splice(Math.floor(random() * pool.length), 1);
    const overlaps = sample.some(
      ({ file, start, end }) => file === mutant.file && start < mutant.end && mutant.start < end,
    );
    if (!overlaps) sample.push({ id: sample.length + 1, area, ...mutant });
  }
  return sample;
}

/** Turns on the mutant SYNOD_MUTANT. With SYNOD_MUTANT_HITS, it logs which test reaches which mutant, in any process. */
const switchCode = `// @ts-nocheck
const __env = { ...globalThis.process?.env };
const __append = globalThis.process?.getBuiltinModule('node:fs').appendFileSync;
const __logged = [];
function __mutant(id) {
  const test = globalThis.__synodTest ?? __env.SYNOD_MUTANT_TEST;
  if (__env.SYNOD_MUTANT_HITS && test && __logged[id] !== test) {
    __logged[id] = test;
    try { __append(__env.SYNOD_MUTANT_HITS, id + ' ' + test + '\\n'); } catch {}
  }
  return id === Number(__env.SYNOD_MUTANT);
}
`;

export function insertMutants(root, sample) {
  for (const file of new Set(sample.map((mutant) => mutant.file))) {
    let text = readFileSync(join(root, file), 'utf8');
    const lastFirst = sample.filter((mutant) => mutant.file === file).toSorted((a, b) => b.start - a.start);
    for (const { id, start, end, before, after } of lastFirst)
      text = `${text.slice(0, start)}(__mutant(${id}) ? (${after}) : (${before}))${text.slice(end)}`;
    writeFileSync(join(root, file), switchCode + text);
  }
}
