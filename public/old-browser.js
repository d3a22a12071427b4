// For browsers that cannot even read the page's own script. It is a file of its own, because the inline script has newer syntax too.
if (
  !('noModule' in document.createElement('script')) ||
  !window.Worker ||
  !window.structuredClone ||
  !Array.prototype.toSorted
) {
  document.getElementById('old-browser').hidden = false;
}
