// Adds the pages to TypeDoc's default theme: their URLs, the sidebar and the search index.
import {
  type Application,
  DefaultTheme,
  DocumentReflection,
  IndexEvent,
  KindRouter,
  type NavigationElement,
  type PageDefinition,
  PageKind,
  type ProjectReflection,
  type Reflection,
  ReflectionKind,
  Slugger,
} from 'typedoc';
import { createAnchors, sectionsOf } from './markdown.js';
import { manualNavigation } from './navigation.js';
import type { Page } from './pages.js';

export const webUiUrl = 'ui.html';
const apiUrl = 'modules.html';

/** Defines the router and the theme named `synod`. */
export function defineTheme(app: Application, pages: readonly Page[]): void {
  app.renderer.defineRouter(
    'synod',
    class extends SiteRouter {
      protected readonly pages = pages;
    },
  );
  app.renderer.defineTheme(
    'synod',
    class extends DefaultTheme {
      override buildNavigation(project: ProjectReflection): NavigationElement[] {
        return [
          { text: 'Take the course', path: 'docs/learn/index.html' },
          { text: 'Open the web UI', path: webUiUrl },
          ...manualNavigation(pages),
          { text: 'API reference', path: apiUrl, children: super.buildNavigation(project) },
        ];
      }
    },
  );
  app.renderer.on(IndexEvent.PREPARE_INDEX, ({ searchResults, searchFields }) => {
    for (const [index, result] of searchResults.entries()) {
      if (result.isDocument()) searchFields[index] = { document: searchText(result) };
      // Many types have a property named `tls`, for example, and they would hide the section about it.
      else if (result.kindOf([ReflectionKind.Property, ReflectionKind.Method])) result.relevanceBoost = 0.1;
    }
  });
}

/** The words of a section. A page's own entry has only those before its second heading, and a source file has none. */
function searchText({ content }: DocumentReflection): string {
  const text = sectionsOf(content[0]?.text ?? '')[0]?.text ?? '';
  if (text.includes('<div class="source">')) return '';
  // The index would split `save-trace` into two common words.
  return text.replaceAll(/\b-\b/g, '_').replaceAll(/\]\(.*?\)|[^\p{L}\p{N}_]+/gu, ' ');
}

abstract class SiteRouter extends KindRouter {
  protected abstract readonly pages: readonly Page[];

  override buildPages(project: ProjectReflection): PageDefinition[] {
    return [...super.buildPages(project), ...this.pages.map((page) => this.addPage(page, project))];
  }

  /** The README takes the place of the API's index. */
  protected override getFileName(name: string): string {
    return name === 'index' ? apiUrl : super.getFileName(name);
  }

  private addPage({ path, url, title, markdown }: Page, project: Reflection): PageDefinition {
    // A search lists the manual before READMEs and the API.
    const boost = path.startsWith('docs/') ? 3 : 1;
    const createDocument = (name: string, parent: Reflection, text: string): DocumentReflection =>
      Object.assign(new DocumentReflection(name, parent, [{ kind: 'text', text }], {}), {
        relevanceBoost: boost,
      });
    const model = createDocument(title, project, markdown);
    this.fullUrls.set(model, url);
    // TypeDoc's own anchors differ from GitHub's if a heading contains `--` or some symbols.
    this.sluggers.set(model, Object.assign(new Slugger({ lowercase: true }), { slug: createAnchors() }));
    // Sections are not rendered separately. They exist so that a search result leads to its heading.
    for (const { title: name, anchor, text } of sectionsOf(markdown).slice(1)) {
      const section = createDocument(name, model, text);
      this.fullUrls.set(section, `${url}#${anchor}`);
      this.anchors.set(section, anchor);
    }
    return { kind: PageKind.Document, model, url };
  }
}
