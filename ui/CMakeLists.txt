# The window's panels are a library, so that tests can drive them.
add_library(retrylab-ui STATIC
    window/actions.cpp window/actions.h
    window/appearance.cpp window/appearance.h
    window/contexthelp.cpp window/contexthelp.h
    window/firstpaint.h
    window/helpmenu.cpp window/helpmenu.h
    window/helpwindow.cpp window/helpwindow.h
    window/labfiles.cpp window/labfiles.h
    window/lessonsmenu.cpp window/lessonsmenu.h
    window/mainwindow.cpp window/mainwindow.h window/mainwindowpages.cpp
    window/messagebar.cpp window/messagebar.h
    window/pages.cpp window/pages.h
    window/picture.cpp window/picture.h
    window/runcontrols.cpp window/runcontrols.h
    window/runfiles.cpp window/runfiles.h
    window/tour.cpp window/tour.h
    killpage/caserunner.cpp killpage/caserunner.h
    killpage/choicebar.cpp killpage/choicebar.h
    killpage/experimentpanel.cpp killpage/experimentpanel.h
    killpage/filespanel.cpp killpage/filespanel.h
    killpage/headlinebar.cpp killpage/headlinebar.h
    killpage/labmoment.cpp
    killpage/labruns.cpp
    killpage/labsettings.cpp
    killpage/labview.cpp killpage/labview.h
    killpage/outsidepanel.cpp killpage/outsidepanel.h
    killpage/deliverybar.cpp killpage/deliverybar.h
    killpage/designguide.cpp killpage/designguide.h
    killpage/racebar.cpp killpage/racebar.h
    killpage/raildeck.cpp killpage/raildeck.h
    killpage/railrow.cpp killpage/railrow.h
    killpage/requiredline.h
    killpage/rewindbar.cpp killpage/rewindbar.h
    killpage/runlist.cpp killpage/runlist.h
    killpage/sidebyside.cpp killpage/sidebyside.h
    killpage/storydeck.cpp killpage/storydeck.h
    breakpage/breakform.cpp breakpage/breakform.h
    breakpage/breakview.cpp breakpage/breakview.h
    breakpage/chaosplot.cpp breakpage/chaosplot.h
    breakpage/designbench.cpp breakpage/designbench.h
    breakpage/designform.cpp breakpage/designform.h
    breakpage/designshelf.cpp breakpage/designshelf.h
    breakpage/endinglist.cpp breakpage/endinglist.h
    breakpage/programwindow.cpp breakpage/programwindow.h
    powercutpage/fatelegend.cpp powercutpage/fatelegend.h
    powercutpage/levelsdelegate.cpp powercutpage/levelsdelegate.h
    powercutpage/levelsmodel.cpp powercutpage/levelsmodel.h
    powercutpage/levelssession.cpp powercutpage/levelssession.h
    powercutpage/levelsview.cpp powercutpage/levelsview.h
    powercutpage/operationspainting.cpp powercutpage/operationspainting.h
    powercutpage/operationsview.cpp powercutpage/operationsview.h
    powercutpage/outcomelist.cpp powercutpage/outcomelist.h
    powercutpage/outcomepanel.cpp powercutpage/outcomepanel.h
    powercutpage/powercutform.cpp powercutpage/powercutform.h
    powercutpage/powercutsession.cpp powercutpage/powercutsession.h
    powercutpage/powercuttab.cpp powercutpage/powercuttab.h
    powercutpage/powercutview.cpp powercutpage/powercutview.h
    retentionpage/retentionband.cpp retentionpage/retentionband.h
    retentionpage/retentionview.cpp retentionpage/retentionview.h
    lessonspage/answerfield.cpp lessonspage/answerfield.h
    lessonspage/classlists.cpp lessonspage/classlists.h
    lessonspage/classwindow.cpp lessonspage/classwindow.h
    lessonspage/lessonpage.cpp lessonspage/lessonpage.h
    lessonspage/lessonreport.cpp lessonspage/lessonreport.h
    lessonspage/lessonsession.cpp lessonspage/lessonsession.h
    lessonspage/lessonstage.cpp lessonspage/lessonstage.h
    lessonspage/lessonsview.cpp lessonspage/lessonsview.h
    lessonspage/questionbox.cpp lessonspage/questionbox.h
    lessonspage/repairfield.cpp lessonspage/repairfield.h
    lessonspage/skillmap.cpp lessonspage/skillmap.h
    lessonspage/taskbar.cpp lessonspage/taskbar.h
    figure/exportdialog.cpp figure/exportdialog.h
    figure/figure.cpp figure/figure.h
    figure/figureblock.cpp figure/figureblock.h
    figure/figuredevice.h
    figure/figuredialog.cpp figure/figuredialog.h
    figure/figurefile.cpp figure/figurefile.h
    figure/figureverb.cpp figure/figureverb.h
    figure/sheetdialog.cpp figure/sheetdialog.h
    figure/svgdevice.cpp figure/svgdevice.h
    figure/tableblock.cpp figure/tableblock.h
    figure/textprobe.cpp figure/textprobe.h
    figure/timelineblock.cpp figure/timelineblock.h
    rail/fileoppainting.cpp
    rail/fileopstrip.cpp rail/fileopstrip.h
    rail/fileoptrack.cpp rail/fileoptrack.h
    rail/raileditor.cpp rail/raileditor.h
    rail/railfates.cpp
    rail/railpainting.cpp rail/railpainting.h
    rail/railview.cpp rail/railview.h
    rail/steppalette.cpp rail/steppalette.h
    designcode/codepanel.cpp designcode/codepanel.h
    designcode/markedcode.cpp designcode/markedcode.h
    timeline/labelplaces.cpp timeline/labelplaces.h
    timeline/timelinegeometry.cpp timeline/timelinegeometry.h
    timeline/timelinelabels.cpp timeline/timelinelabels.h
    timeline/timelinelayout.cpp timeline/timelinelayout.h
    timeline/timelinepainter.cpp timeline/timelinepainter.h
    timeline/timelineview.cpp timeline/timelineview.h
    tables/matrixpanel.cpp tables/matrixpanel.h
    tables/quicktext.cpp tables/quicktext.h
    tables/rowsmodel.cpp tables/rowsmodel.h
    tables/showntable.cpp tables/showntable.h
    tables/tablepanel.cpp tables/tablepanel.h
    explanation/interleavingview.cpp explanation/interleavingview.h
    explanation/storypanel.cpp explanation/storypanel.h
    explanation/whypanel.cpp explanation/whypanel.h
    search/searchform.cpp search/searchform.h
    search/searchsession.cpp search/searchsession.h
    search/sharelist.cpp search/sharelist.h
    run/exportable.cpp run/exportable.h
    run/labsession.cpp run/labsession.h
    run/pageview.h
    widgets/banner.h
    widgets/designlist.cpp widgets/designlist.h
    widgets/elidedbutton.h widgets/elidedlabel.h
    widgets/fieldcolumn.h
    widgets/fieldform.cpp widgets/fieldform.h
    widgets/fittedlabel.cpp widgets/fittedlabel.h
    widgets/heardpart.h
    widgets/places.cpp widgets/places.h
    widgets/plaincombo.h
    widgets/quietview.h
    widgets/savednumber.h
    widgets/scaledfont.h
    widgets/signpainting.cpp widgets/signpainting.h
    widgets/spoken.cpp widgets/spoken.h
    widgets/stilllabel.h
    widgets/taborder.h
    widgets/theme.cpp widgets/theme.h
    widgets/verdictpainting.cpp widgets/verdictpainting.h
    widgets/wordslider.h
)
retrylab_moc(retrylab-ui)
target_include_directories(retrylab-ui PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(retrylab-ui PUBLIC retrylab-core retrylab-code retrylab-durability retrylab-lessons retrylab-program
                      retrylab-runfile
                      Qt6::Widgets)

add_executable(retrylab-window main.cpp)
target_link_libraries(retrylab-window PRIVATE retrylab-ui retrylab-translations ${CMAKE_DL_LIBS})
if(WIN32) # It opens no console beside it.
    set_target_properties(retrylab-window PROPERTIES WIN32_EXECUTABLE ON)
    target_sources(retrylab-window PRIVATE ${PROJECT_SOURCE_DIR}/resources/packages/windows/retrylab.rc)
endif()
target_compile_definitions(retrylab-window PRIVATE RETRYLAB_ID="${RETRYLAB_ID}")
set(desktop ${PROJECT_SOURCE_DIR}/resources/desktop)
qt_add_resources(retrylab-window "icon" PREFIX "/" BASE ${desktop} ${RETRYLAB_RCC} FILES ${desktop}/icon-48.png ${desktop}/icon-256.png)
