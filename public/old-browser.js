// For browsers that cannot even read the page's own script. A file of its own, as the page's policy allows no script within the page.
if (
  !('noModule' in document.createElement('script')) ||
  !window.Worker ||
  !window.structuredClone ||
  !Array.prototype.toSorted
) {
  document.getElementById('old-browser').hidden = false;
}
