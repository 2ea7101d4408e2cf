// `npm run docs [DIR]` writes the documentation site, by default to api-docs/, and checks its links.
import { cpSync, existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pageText } from '@synod/page';
import { Application } from 'typedoc';
import { convertApi } from './api.js';
import { addSharedStyles, addToolbar } from './appearance.js';
import { generatedPages } from './generated.js';
import { brokenLinks } from './links.js';
import { configureParser, languages } from './markdown.js';
import { findContents } from './pages.js';
import { defineTheme, webUiUrl } from './theme.js';

const root = resolve(import.meta.dirname, '../../../..');
const output = resolve(process.argv[2] ?? join(root, 'api-docs'));

// TypeDoc deletes the directory first.
if (
  existsSync(output) &&
  readdirSync(output).length > 0 &&
  !existsSync(join(output, 'assets/navigation.js'))
) {
  console.error(`synod: ${output} is neither empty nor an earlier build of the site; name another directory`);
  process.exit(2);
}

const app = await Application.bootstrap(
  {
    name: 'Synod',
    readme: 'none',
    router: 'synod',
    theme: 'synod',
    customCss: join(import.meta.dirname, 'style.css'),
    customJs: join(import.meta.dirname, 'search-query.mjs'),
    disableSources: true,
    excludeExternals: true,
    hideGenerator: true,
    includeHierarchySummary: false,
    highlightLanguages: [...languages] as 'ts'[],
    markdownItLoader: configureParser,
    // Otherwise a file name such as `machine.py` becomes a link to that domain.
    markdownItOptions: { html: true, linkify: false },
    navigation: { includeFolders: false },
    searchInComments: true,
    searchInDocuments: true,
    sortEntryPoints: false,
    visibilityFilters: {},
    logLevel: 'Warn',
  },
  [],
);

const project = convertApi(app, root);
const { pages, files } = findContents(root, generatedPages());
defineTheme(app, pages);
addToolbar(app);
await app.generateDocs(project, output);
addSharedStyles(root, output);
for (const file of files) cpSync(join(root, file), join(output, file));
writeFileSync(join(output, webUiUrl), pageText());

const problems = brokenLinks(output, [webUiUrl, ...files]);
for (const problem of problems) console.error(`synod: ${problem}`);
if (problems.length > 0 || app.logger.hasErrors()) process.exitCode = 1;
else console.log(`The site is at ${join(output, 'index.html')}`);
